import { assertNever } from "../../../../shared/assert";
import type { Pod } from "../../../api/types";
import type { KernelEvent } from "../../../../machine/kernel/event-queue";
import { Future } from "../../../../machine/kernel/future";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../../machine/kernel/time";
import { NETWORK_BACKOFF, SYNC_BACKOFF } from "../defaults";
import { podRounds } from "../pod-round";
import { withJitter } from "./sync-schedule";

/** A worker moves through these states in order, and never back. */
export type WorkerState = "syncing" | "terminating" | "terminated" | "finished";

/** The result of a sync. `at` requests another sync at that time. */
export type SyncOutcome =
  | { readonly kind: "done" }
  | { readonly kind: "at"; readonly at: Micros }
  | { readonly kind: "failed" }
  | { readonly kind: "network" }
  /** The pod reached a terminal phase. */
  | { readonly kind: "terminal" };

export const DONE: SyncOutcome = { kind: "done" };
export const FAILED: SyncOutcome = { kind: "failed" };

/** One pod's worker. */
export interface PodWorker {
  readonly uid: string;
  /** Undefined for orphaned pods, which exist only in the runtime. */
  pod: Pod | undefined;
  state: WorkerState;
  /** Settles when termination is requested. */
  readonly ending: Future<void>;
  /** Grace period in seconds, if the caller specified one. */
  graceOverride: number | undefined;
  /** When the grace period expires; 0 unless terminating. */
  deadline: Micros;
  terminatingSince: Micros;
  /** The deadline for the next sync; Infinity if there is none. */
  due: Micros;
}

interface Entry extends PodWorker {
  /** A re-added pod, to start once termination completes. */
  next: Pod | undefined;
  busy: boolean;
  pending: boolean;
  context: KernelEvent;
  timer: KernelEvent | undefined;
}

/** The operations of a pod worker. Tasks for the same pod never overlap. */
export interface PodSyncer {
  sync(worker: PodWorker, pod: Pod): Task<SyncOutcome>;
  /** Stops the pod's containers. Returns false if any may remain. */
  terminate(worker: PodWorker): Task<boolean>;
  /** Called when the grace period may have changed during `terminate`. */
  graceChanged(worker: PodWorker): void;
  /** Cleans up, after which the Pod object can be deleted. */
  terminated(worker: PodWorker): Task<void>;
}

/** Runs one worker per pod (`pkg/kubelet/pod_workers.go`). */
export class PodWorkers {
  readonly #process: Process;
  readonly #syncer: PodSyncer;
  readonly #workers = new Map<string, Entry>();
  readonly #start: Micros;

  constructor(process: Process, syncer: PodSyncer) {
    this.#process = process;
    this.#syncer = syncer;
    this.#start = process.now;
  }

  get(uid: string): PodWorker | undefined {
    return this.#workers.get(uid);
  }

  values(): IterableIterator<PodWorker> {
    return this.#workers.values();
  }

  /** Requests a sync with the latest pod. */
  update(pod: Pod): void {
    const entry = this.#entry(pod.metadata.uid, pod);
    entry.pod = pod;
    if (pod.metadata.deletionTimestamp !== undefined) this.#end(entry, undefined);
    this.#wake(entry);
  }

  /** Handles a pod that reappeared in its source and may still be terminating. */
  again(pod: Pod): void {
    const entry = this.#workers.get(pod.metadata.uid);
    if (entry === undefined || entry.state === "syncing") {
      this.update(pod);
      return;
    }
    entry.next = pod;
    this.#wake(entry);
  }

  /** Requests a sync if the pod has a worker. */
  poke(uid: string): void {
    const entry = this.#workers.get(uid);
    if (entry !== undefined) this.#wake(entry);
  }

  /** Terminates a pod after its object or manifest is deleted, or on eviction. */
  end(uid: string, pod: Pod | undefined, graceSeconds: number | undefined): void {
    const entry = this.#entry(uid, pod);
    if (pod !== undefined) entry.pod = pod;
    entry.next = undefined;
    this.#end(entry, graceSeconds);
    this.#wake(entry);
  }

  /** Removes a deleted pod's worker if it has finished. */
  forget(uid: string): void {
    const entry = this.#workers.get(uid);
    if (entry === undefined || entry.state !== "finished") return;
    if (entry.timer !== undefined) this.#process.kernel.cancel(entry.timer);
    this.#workers.delete(uid);
  }

  #entry(uid: string, pod: Pod | undefined): Entry {
    let entry = this.#workers.get(uid);
    if (entry === undefined) {
      entry = {
        uid,
        pod,
        state: "syncing",
        ending: new Future<void>(this.#process.kernel),
        graceOverride: undefined,
        deadline: 0,
        terminatingSince: 0,
        due: Infinity,
        next: undefined,
        busy: false,
        pending: false,
        context: this.#process.kernel.context,
        timer: undefined,
      };
      this.#workers.set(uid, entry);
      if (pod && pod.metadata.deletionTimestamp === undefined) podRounds(this.#process)?.begin(pod, "start");
    }
    return entry;
  }

  #end(entry: Entry, graceSeconds: number | undefined): void {
    if (graceSeconds !== undefined) {
      const before = entry.graceOverride;
      entry.graceOverride = before === undefined ? graceSeconds : Math.min(before, graceSeconds);
    }
    if (entry.state === "terminating") this.#syncer.graceChanged(entry);
    if (entry.state === "syncing") {
      entry.state = "terminating";
      entry.terminatingSince = this.#process.now;
      if (entry.pod) podRounds(this.#process)?.begin(entry.pod, "stop");
    }
    entry.ending.resolve();
  }

  #wake(entry: Entry): void {
    entry.pending = true;
    entry.context = this.#process.kernel.context;
    if (entry.timer !== undefined) {
      this.#process.kernel.cancel(entry.timer);
      entry.timer = undefined;
    }
    if (!entry.busy) {
      entry.busy = true;
      this.#process.spawn("pod worker", this.#work(entry));
    }
  }

  *#work(entry: Entry): Task {
    while (entry.pending) {
      entry.pending = false;
      this.#process.kernel.adopt(entry.context);
      yield* this.#step(entry);
    }
    entry.busy = false;
  }

  *#step(entry: Entry): Task {
    switch (entry.state) {
      case "syncing": {
        const outcome = yield* this.#syncer.sync(entry, entry.pod as Pod);
        if (entry.state === "syncing") this.#after(entry, outcome);
        return;
      }
      case "terminating":
        if (!(yield* this.#syncer.terminate(entry))) {
          this.#again(entry, withJitter(this.#process, SYNC_BACKOFF));
          return;
        }
        entry.state = "terminated";
        entry.pending = true;
        return;
      case "terminated":
        yield* this.#syncer.terminated(entry);
        entry.state = "finished";
        this.#renew(entry);
        return;
      case "finished":
        // The object has changed, so report the status again.
        yield* this.#syncer.terminated(entry);
        this.#renew(entry);
        return;
      default:
        assertNever(entry.state);
    }
  }

  #renew(entry: Entry): void {
    if (entry.next === undefined) return;
    entry.pending = false;
    this.#workers.delete(entry.uid);
    this.update(entry.next);
  }

  #after(entry: Entry, outcome: SyncOutcome): void {
    switch (outcome.kind) {
      case "done":
        if (entry.due < Infinity) this.#again(entry, Infinity);
        return;
      case "terminal":
        this.#end(entry, undefined);
        entry.pending = true;
        return;
      case "failed":
        this.#again(entry, withJitter(this.#process, SYNC_BACKOFF));
        return;
      case "network":
        this.#again(entry, withJitter(this.#process, NETWORK_BACKOFF));
        return;
      case "at":
        this.#again(entry, Math.max(0, outcome.at - this.#process.now));
    }
  }

  /** Schedules a resync, rounded up to the sync loop's one-second tick. */
  #again(entry: Entry, after: Micros): void {
    if (entry.pending) return;
    const { kernel, now } = this.#process;
    const delay = Math.min(after, Math.max(0, entry.due - now));
    if (entry.timer !== undefined) kernel.cancel(entry.timer);
    const at = now + delay;
    const offset = (at - this.#start) % SECOND;
    const wait = offset === 0 ? delay : delay + SECOND - offset;
    entry.timer = this.#process.after(wait, (uid: string) => this.#due(uid), entry.uid);
  }

  #due(uid: string): void {
    const entry = this.#workers.get(uid);
    if (entry === undefined) return;
    entry.timer = undefined;
    this.#wake(entry);
  }
}
