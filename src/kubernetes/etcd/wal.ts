import type { Disk, LogFile } from "../../machine/kernel/disk";
import type { Future } from "../../machine/kernel/future";
import type { Restored } from "../raft/config";
import { RaftPanic, type Entry, type HardState, type Snapshot } from "../raft/types";
import type { Ready } from "../raft/ready";

/** Member and cluster IDs. The cluster ID is 0 until a joining member learns it. */
export interface WalIdentity {
  readonly member: number;
  readonly cluster: number;
}

/** A WAL record. Its entries overwrite the log from their first index. */
interface WalRecord {
  readonly identity: WalIdentity;
  readonly hardState: HardState | undefined;
  readonly entries: readonly Entry[];
  /** A snapshot from the leader replaced everything before this record. */
  readonly reset: boolean;
}

/** etcd's consistent index, which its database stores. It can be ahead of the commit index in the log. */
const appliedIndexes = new WeakMap<LogFile, number>();

const NO_ENTRIES: readonly Entry[] = [];

/** Names of a member's files on its host's disk; `dataDir` is an absolute path. */
export const dataFiles = (dataDir: string): { readonly wal: string; readonly snapshot: string } => ({
  wal: `${dataDir}/member/wal/0000000000000000-0000000000000000.wal`,
  snapshot: `${dataDir}/member/snap/db`,
});

/**
 * A member's write-ahead log and latest snapshot. Writes are durable only after the next `sync` completes. Models etcd:
 * server/storage/wal, server/etcdserver/api/snap.
 */
export class Wal {
  readonly #disk: Disk;
  readonly #names: { readonly wal: string; readonly snapshot: string };
  /** Stays open while the member runs, even if the file is moved or deleted. */
  readonly #log: LogFile;
  #identity: WalIdentity;
  /** The last entry index as of each record, used for trimming. */
  #ends: number[] = [];
  #hardState: HardState | undefined;

  /** `identity` applies only to a new log; an existing log keeps its own. */
  constructor(disk: Disk, dataDir: string, identity: WalIdentity) {
    this.#disk = disk;
    this.#names = dataFiles(dataDir);
    this.#log = disk.openLog(this.#names.wal);
    this.#identity = (this.#log.records.at(-1) as WalRecord | undefined)?.identity ?? identity;
  }

  /** The member and cluster IDs in the log. */
  get owner(): WalIdentity {
    return this.#identity;
  }

  /** Records the ID of the cluster that the member joined. */
  joined(cluster: number): void {
    this.#identity = { ...this.#identity, cluster };
  }

  /** Whether the disk already contains a WAL. */
  get exists(): boolean {
    return this.#log.records.length > 0;
  }

  /** Identifies this data by reference: a recreated directory has a different log object. */
  get file(): object {
    return this.#log;
  }

  /** Whether the data is still in the configured directory. */
  get inPlace(): boolean {
    return this.#disk.log(this.#names.wal) === this.#log;
  }

  /** Writes a new cluster's initial log, and deletes any orphaned snapshot. */
  bootstrap(entries: readonly Entry[], commit: number = entries.length): void {
    this.#disk.unlink(this.#names.snapshot);
    this.#append({ term: 1, vote: 0, commit }, entries, false);
  }

  /** The last entry that any process has applied from this log. */
  get appliedIndex(): number {
    return appliedIndexes.get(this.#log) ?? 0;
  }

  /** Appends entries that forcibly remove members. */
  expel(hardState: HardState, entries: readonly Entry[]): void {
    this.#append(hardState, entries, false);
  }

  /** Recovers the persisted state at startup. */
  recover(): Restored {
    const snapshot = this.#disk.read(this.#names.snapshot) as Snapshot | undefined;
    if (snapshot !== undefined && !("membership" in Object(snapshot)))
      throw new RaftPanic("failed to recover v3 backend from snapshot: invalid database");
    const entries: Entry[] = [];
    this.#ends = [];
    for (const record of this.#log.records as readonly WalRecord[]) {
      if (record.reset) entries.length = 0;
      const first = record.entries[0];
      if (first !== undefined) {
        const base = entries[0]?.index ?? first.index;
        entries.length = Math.min(entries.length, Math.max(0, first.index - base));
        for (const e of record.entries) entries.push(e);
      }
      if (record.hardState !== undefined) this.#hardState = record.hardState;
      this.#noteEnd(record);
    }
    // Keep applied membership changes committed. With an older membership, this member would use the wrong quorum.
    const commit = entries.findLast((e) => e.kind === "conf" && e.index <= this.appliedIndex)?.index ?? 0;
    if (this.#hardState && commit > this.#hardState.commit) this.#hardState = { ...this.#hardState, commit };
    return { hardState: this.#hardState, snapshot, entries };
  }

  /** Persists a `Ready`. */
  write(ready: Ready): void {
    const applied = ready.committed.at(-1)?.index;
    if (applied !== undefined && applied > this.appliedIndex) appliedIndexes.set(this.#log, applied);
    if (ready.snapshot !== undefined) this.#disk.write(this.#names.snapshot, ready.snapshot);
    const reset = ready.snapshot !== undefined;
    // Skip commit-only updates: the commit index can be relearned from the leader.
    if (ready.hardState !== undefined && !ready.sync) this.#hardState = ready.hardState;
    if (!ready.sync || (ready.hardState === undefined && ready.entries.length === 0 && !reset)) return;
    // A membership change is stored with the commit index, which covers the previous change.
    const unchanged = ready.entries.some((e) => e.kind === "conf") ? this.#hardState : undefined;
    this.#append(ready.hardState ?? unchanged, ready.entries, reset);
  }

  /** Writes a snapshot of this member's own state. */
  writeSnapshot(snapshot: Snapshot): void {
    this.#disk.write(this.#names.snapshot, snapshot);
    // Rewrite the hard state, so that trimming never drops the latest term and vote.
    this.#append(this.#hardState, NO_ENTRIES, false);
  }

  /** Drops records that hold nothing but entries up to `index`, which a snapshot on disk must cover. */
  trim(index: number): void {
    let n = 0;
    while (n < this.#ends.length - 1 && (this.#ends[n] as number) <= index) n++;
    if (n === 0) return;
    this.#log.dropHead(n);
    this.#ends = this.#ends.slice(n);
  }

  sync(): Future<void> {
    return this.#disk.fsync();
  }

  /** The number of records in the log. */
  get length(): number {
    return this.#ends.length;
  }

  #append(hardState: HardState | undefined, entries: readonly Entry[], reset: boolean): void {
    const record: WalRecord = { identity: this.#identity, hardState, entries, reset };
    if (hardState !== undefined) this.#hardState = hardState;
    this.#log.append([record]);
    this.#noteEnd(record);
  }

  #noteEnd(record: WalRecord): void {
    this.#ends.push(record.entries.at(-1)?.index ?? this.#ends.at(-1) ?? 0);
  }
}
