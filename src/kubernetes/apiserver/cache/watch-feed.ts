/**
 * Feeds the watch caches by listing, then watching all etcd keys. A broken stream resumes from the last revision. The
 * feed relists if that revision is compacted, or if etcd has had no leader for 30 s. (Upstream has a reflector per
 * resource, all over one gRPC stream.) Changes are totally ordered, so all caches share the feed's revision, which
 * consistent reads wait for.
 */
import { assert } from "../../../shared/assert";
import { klog } from "../../api/klog";
import { tooManyRequests } from "../../api/requests/status";
import type { Status } from "../../api/types";
import type { EtcdWatch } from "../../etcd/client";
import { ERR_NO_LEADER } from "../../etcd/client/wire";
import type { KeyValue, WatchEvent } from "../../etcd/records";
import { Future } from "../../../machine/kernel/future";
import type { Kernel } from "../../../machine/kernel/kernel";
import type { Process } from "../../../machine/kernel/process";
import { within, TIMED_OUT, type Task } from "../../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import type { EtcdPort } from "../storage/etcd-port";
import { ETCD_DIAL_TIMEOUT, exitWithoutEtcd } from "../storage/startup-deadline";
import { decode, recordUnacknowledged, recordWrite, removalOf, StoredValue } from "../storage/stored-value";
import { IDENTITY, type Transformer } from "../storage/transformer";
import type { Cacher } from "./cacher";
import type { Caches } from "./caches";
import { DecryptFailures } from "./decrypt-failures";

const RETRY_MIN: Micros = 200 * MS;
const COMPACTED = "etcdserver: mvcc: required revision has been compacted";
const RETRY_MAX: Micros = 2 * SECOND;
/** `pkg/storage/cacher/cacher.go`: MaxInternalErrorRetryDuration. */
const NO_LEADER_LIMIT: Micros = 30 * SECOND;
/** Retry-After grows by this factor per second of downtime (`pkg/storage/cacher/util.go`). */
const RETRY_AFTER_GROWTH = 1.0618;
const RETRY_AFTER_MAX = 30;

interface Waiting {
  readonly revision: number;
  readonly reached: Future<void>;
}

export class WatchFeed {
  /** Settles when the caches have been filled for the first time. */
  readonly synced: Future<void>;
  readonly decryptFailures: DecryptFailures;
  readonly #process: Process;
  readonly #etcdIp: string;
  readonly #kernel: Kernel;
  readonly #etcd: EtcdPort;
  readonly #caches: Caches;
  #revision = 0;
  #noLeaderSince: Micros | undefined;
  #downSince: Micros | undefined;
  #lastWarning = "";
  #hasReachedEtcd = false;
  #isDeadlineArmed = false;
  #waiting: Waiting[] = [];

  constructor(
    process: Process,
    etcd: EtcdPort,
    caches: Caches,
    etcdIp: string,
    transformer: Transformer = IDENTITY,
  ) {
    const { kernel } = process;
    this.#process = process;
    this.#etcdIp = etcdIp;
    this.#kernel = kernel;
    this.#etcd = etcd;
    this.#caches = caches;
    this.decryptFailures = new DecryptFailures(process, transformer);
    this.synced = new Future(kernel);
  }

  /** The revision that the caches have reached. */
  get revision(): number {
    return this.#revision;
  }

  /** The error for lists and watches while the caches are invalidated and not yet refilled. */
  notReady(): Status | undefined {
    if (this.#downSince === undefined) return undefined;
    let seconds = 1;
    for (let at = this.#downSince + SECOND; at <= this.#kernel.now && seconds < RETRY_AFTER_MAX; at += SECOND)
      seconds *= RETRY_AFTER_GROWTH;
    return tooManyRequests("storage is (re)initializing", Math.min(Math.floor(seconds), RETRY_AFTER_MAX));
  }

  /** Runs the list-and-watch loop. */
  *run(): Task {
    let delay = RETRY_MIN;
    let filled = false;
    for (;;) {
      if (!filled) filled = yield* this.#fill();
      if (filled) {
        delay = RETRY_MIN;
        const reread = yield* this.#follow(this.#etcd.watchAll(this.#revision + 1));
        if (reread) filled = false;
      } else this.#armStartupDeadline();
      yield delay;
      delay = Math.min(delay * 2, RETRY_MAX);
    }
  }

  /**
   * Arms the deadline only about halfway to the timeout: a timer in every start would change the hashes of saved runs.
   */
  #armStartupDeadline(): void {
    const process = this.#process;
    const left = process.startedAt + ETCD_DIAL_TIMEOUT - process.now;
    if (this.#hasReachedEtcd || this.#isDeadlineArmed || left > ETCD_DIAL_TIMEOUT / 2 + RETRY_MAX) return;
    this.#isDeadlineArmed = true;
    process.after(Math.max(0, left), () => this.#hasReachedEtcd || exitWithoutEtcd(process), undefined);
  }

  /** Waits until the caches have reached a revision; false when that took longer than `limit`. */
  *reach(revision: number, limit: Micros): Task<boolean> {
    if (this.#revision >= revision) return true;
    const waiting: Waiting = { revision, reached: new Future(this.#kernel) };
    this.#waiting.push(waiting);
    const outcome = yield* within(waiting.reached, limit);
    if (outcome !== TIMED_OUT) return true;
    this.#waiting = this.#waiting.filter((w) => w !== waiting);
    return false;
  }

  /** Reads every resource as of one revision. */
  *#fill(): Task<boolean> {
    const filled = new Set<Cacher>();
    let revision = 0;
    // CRDs in the first pass may add caches, which are then listed at the same revision.
    for (;;) {
      const open = [...this.#caches.all()].filter((cacher) => !filled.has(cacher));
      if (open.length === 0) break;
      const read = yield* this.#fillThese(open, revision);
      if (read === undefined) return false;
      revision = read;
      for (const cacher of open) filled.add(cacher);
    }
    this.#revision = revision;
    this.#downSince = this.#noLeaderSince = undefined;
    this.synced.resolve();
    this.#wake();
    return true;
  }

  /** Lists resources at a revision (0 for the latest). Returns the revision, or undefined on failure. */
  *#fillThese(open: readonly Cacher[], at: number): Task<number | undefined> {
    const lists: { cacher: Cacher; entries: readonly KeyValue[] }[] = [];
    let revision = at;
    for (const cacher of open) {
      const range = { key: cacher.prefix, prefix: true };
      const read = yield* this.#etcd.range(revision === 0 ? range : { ...range, revision });
      if (!read.ok) {
        this.#logFailure(read.error.message);
        return undefined;
      }
      this.#hasReachedEtcd = true;
      if (revision === 0) ({ revision } = read.value);
      lists.push({ cacher, entries: read.value.entries });
    }
    recordUnacknowledged(
      this.#kernel,
      lists.flatMap(({ entries }) => entries),
    );
    for (const { cacher, entries } of lists) {
      const objects = entries.map((e) => ({ key: e.key, object: decode(e.value, e.modRevision) }));
      const isReadable = objects.every(({ key, object }) =>
        this.decryptFailures.check(cacher, key, object, !this.synced.settled),
      );
      cacher.replace(objects, revision, this.#kernel.now);
      if (!isReadable) continue;
      const { group, resource } = cacher.def;
      const name = group === "" ? resource : `${resource}.${group}`;
      klog(this.#process, "I", "cacher.go:855", `cacher (${name}): initialized`);
    }
    return revision;
  }

  #logFailure(message: string): void {
    // An error from the etcd server is not a connection failure.
    if (message.startsWith("etcdserver:")) return;
    const to = `{Addr: "${this.#etcdIp}:2379", ServerName: "${this.#etcdIp}:2379", }`;
    const failed = `grpc: addrConn.createTransport failed to connect to ${to}. Err: ${message}`;
    const text = `[core] [Channel #1 SubChannel #2]${failed}`;
    this.#warn("logging.go:55", text);
  }

  /** Suppresses repeats, because the feed retries five times a second. */
  #warn(where: string, text: string): void {
    if (text === this.#lastWarning) return;
    this.#lastWarning = text;
    klog(this.#process, "W", where, text);
  }

  /** Applies events until the stream ends. Returns true if a relist is needed. */
  *#follow(watch: EtcdWatch): Task<boolean> {
    for (;;) {
      const item = yield* watch.next();
      if (item.type === "events") {
        for (const event of item.events) this.#apply(event);
        this.#lastWarning = "";
        this.#noLeaderSince = undefined;
        if (item.revision > this.#revision) this.#revision = item.revision;
        this.#wake();
      } else {
        const why = item.type === "broken" ? item.message : COMPACTED;
        if (item.type === "broken" && item.isHandshake) this.#logFailure(why);
        else this.#warn("watcher.go:338", `watch chan error: ${why}`);
        if (why === ERR_NO_LEADER.message) return this.#givesUp();
        this.#noLeaderSince = undefined;
        return item.type === "compacted";
      }
    }
  }

  /** Tolerates "no leader" for a limited time, then closes all watches so that clients do not rely on stale data. */
  #givesUp(): boolean {
    const { now } = this.#kernel;
    this.#noLeaderSince ??= now;
    if (now - this.#noLeaderSince < NO_LEADER_LIMIT) return false;
    this.#downSince = now;
    this.#warn("cacher.go:182", "Terminating all watchers from cacher");
    for (const cacher of this.#caches.all()) cacher.endWatches();
    return true;
  }

  #apply({ type, kv: { key, value, modRevision: revision } }: WatchEvent): void {
    this.#revision = revision;
    const cacher = this.#caches.forKey(key);
    if (cacher === undefined) return;
    const { now } = this.#kernel;
    if (type === "put") {
      const object = decode(value, revision);
      assert(value instanceof StoredValue, "a key of a resource holds an object");
      const { write } = value;
      recordWrite(this.#kernel, write);
      this.decryptFailures.check(cacher, key, object);
      cacher.apply(key, object, revision, now, write.quiet);
      return;
    }
    const known = cacher.get(key);
    const write = known === undefined ? undefined : removalOf(known);
    if (write !== undefined) recordWrite(this.#kernel, write);
    cacher.apply(key, undefined, revision, now, write?.quiet ?? true);
  }

  #wake(): void {
    if (this.#waiting.length === 0) return;
    const revision = this.#revision;
    const still: Waiting[] = [];
    for (const waiting of this.#waiting) {
      if (waiting.revision <= revision) waiting.reached.resolve();
      else still.push(waiting);
    }
    this.#waiting = still;
  }
}
