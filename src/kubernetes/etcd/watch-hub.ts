import { NO_END, prefixEnd } from "./client/wire";
import type { Exchange } from "../../machine/kernel/connection";
import type { EtcdError, KeyRange, WatchBatch, WatchEvent } from "./records";
import { inRange } from "./records";
import type { Store } from "./store";

/** A client's watch on a range of keys. */
interface Watcher {
  readonly group: Group;
  readonly exchange: Exchange;
  /** The first revision to send. */
  readonly from: number;
  readonly requireLeader: boolean;
}

/** All watches on the same range. */
interface Group {
  readonly id: string;
  readonly range: KeyRange;
  readonly watchers: Watcher[];
}

/** Up to this many groups are scanned linearly. */
const LINEAR_SCAN_LIMIT = 4;
/** The directory cache is cleared above this size. */
const DIRECTORIES = 8192;

/**
 * A member's watches. Candidate watches are cached by key directory (up to the last slash), so that dispatching a
 * change does not scan every watch. Models etcd: mvcc/watchable_store.go, watcher_group.go.
 */
export class WatchHub {
  readonly #groups = new Map<string, Group>();
  readonly #byDirectory = new Map<string, readonly Group[]>();
  #size = 0;

  /** The number of open watches. */
  get size(): number {
    return this.#size;
  }

  /** Adds a watch until its client disconnects. The caller must send any past events. */
  add(exchange: Exchange, range: KeyRange, from: number, requireLeader: boolean): void {
    const id = `${range.key}\n${range.end}`;
    let group = this.#groups.get(id);
    if (group === undefined) {
      group = { id, range: { key: range.key, end: range.end }, watchers: [] };
      this.#groups.set(id, group);
      this.#byDirectory.clear();
    }
    const watcher: Watcher = { group, exchange, from, requireLeader };
    group.watchers.push(watcher);
    this.#size++;
    exchange.closed.addWaiter({ settled: () => this.#remove(watcher) });
  }

  /** Sends one revision's events to the matching watches. */
  dispatch(revision: number, events: readonly WatchEvent[]): void {
    if (this.#size === 0) return;
    if (events.length === 1) {
      const key = (events[0] as WatchEvent).kv.key;
      let batch: WatchBatch | undefined;
      for (const group of this.#concerned(key)) {
        if (!inRange(key, group.range)) continue;
        // All watches get the same record.
        batch ??= { revision, events };
        for (const w of group.watchers) if (revision >= w.from) w.exchange.push(batch);
      }
      return;
    }
    this.#dispatchMany(revision, events);
  }

  /** Cancels all watches with `requireLeader`. */
  cancelRequiringLeader(revision: number, error: EtcdError): void {
    for (const group of [...this.#groups.values()]) {
      for (const w of [...group.watchers]) if (w.requireLeader) this.#cancel(w, revision, error);
    }
  }

  /** After a snapshot replaced the store, sends the changes since `revision` from its history. */
  resync(revision: number, store: Store): void {
    for (const group of [...this.#groups.values()]) {
      const changes = store.changesSince(group.range, revision + 1);
      for (const w of [...group.watchers]) {
        if (!changes.ok) this.#cancel(w, store.revision, changes.error);
        else if (changes.value.length > 0) {
          w.exchange.push({
            revision: store.revision,
            events: changes.value.filter((e) => e.kv.modRevision >= w.from),
          });
        }
      }
    }
  }

  #dispatchMany(revision: number, events: readonly WatchEvent[]): void {
    const batches = new Map<Group, WatchEvent[]>();
    for (const event of events) {
      for (const group of this.#concerned(event.kv.key)) {
        if (!inRange(event.kv.key, group.range)) continue;
        const batch = batches.get(group);
        if (batch === undefined) batches.set(group, [event]);
        else batch.push(event);
      }
    }
    for (const [group, list] of batches) {
      const batch: WatchBatch = { revision, events: list };
      for (const w of group.watchers) if (revision >= w.from) w.exchange.push(batch);
    }
  }

  /** The groups whose range may overlap this key's directory. */
  #concerned(key: string): Iterable<Group> {
    if (this.#groups.size <= LINEAR_SCAN_LIMIT) return this.#groups.values();
    const directory = key.slice(0, key.lastIndexOf("/") + 1);
    let groups = this.#byDirectory.get(directory);
    if (groups === undefined) {
      groups = [...this.#groups.values()].filter((g) => mayHold(g.range, directory));
      if (this.#byDirectory.size >= DIRECTORIES) this.#byDirectory.clear();
      this.#byDirectory.set(directory, groups);
    }
    return groups;
  }

  #cancel(w: Watcher, revision: number, error: EtcdError): void {
    this.#remove(w);
    w.exchange.push({ revision, events: [], error }, false);
    w.exchange.end();
  }

  #remove(watcher: Watcher): void {
    const { group } = watcher;
    const at = group.watchers.indexOf(watcher);
    if (at < 0) return;
    group.watchers.splice(at, 1);
    this.#size--;
    if (group.watchers.length > 0) return;
    this.#groups.delete(group.id);
    this.#byDirectory.clear();
  }
}

/** Whether a range may overlap a directory. */
function mayHold(range: KeyRange, directory: string): boolean {
  const directoryEnd = prefixEnd(directory);
  const startsBefore = directoryEnd === NO_END || range.key < directoryEnd;
  if (range.end === "") return range.key >= directory && startsBefore;
  return startsBefore && (range.end === NO_END || range.end > directory);
}
