/**
 * The reconcile loop shared by all controllers: informers enqueue keys, and each worker syncs one object at a time.
 * Failed keys are requeued with backoff.
 */
import type { ApiObject, Status } from "../../api/types";
import type { RateLimiter } from "../../client/rate-limiter";
import { isNamespaceTerminating } from "../../client/transport-error";
import { WorkQueue } from "../../client/work-queue";
import type { Future } from "../../../machine/kernel/future";
import type { Process } from "../../../machine/kernel/process";
import { syncRound, type SyncRound } from "../../client/sync-round";
import type { Task } from "../../../machine/kernel/task";
import type { Micros } from "../../../machine/kernel/time";
import { objectKey } from "../../api/objects/meta";
import { logFailure, type EngineName } from "./failures";
import type { Phrase } from "../../client/phrases";
import { openLoop, type LoopReport, type LoopRun } from "../../client/loop-log";

const DECISIONS_KEPT = 64;

/** The outcome of a reconciliation, for display. */
export interface Decision {
  readonly key: string;
  /** The desired state, e.g. 3 pods. */
  readonly want: Phrase;
  /** The state observed in the controller's caches. */
  readonly have: Phrase;
  /** The action taken, e.g. create 2 pods; `nothing` if the states match. */
  readonly action: Phrase;
  readonly at: Micros;
}

/** A controller's state, as exposed to the read model. */
export interface ControllerView {
  /** The name used in `--controllers`. */
  readonly name: string;
  readonly queueLength: number;
  /** Keys currently being synced. */
  readonly processing: readonly string[];
  readonly lastDecision: Decision | undefined;
  /** Recent decisions, oldest first. */
  readonly decisions: readonly Decision[];
}

/** A sync's error, or undefined on success. */
export type SyncError = Status | undefined;

export interface EngineOptions {
  readonly name: EngineName;
  readonly workers: number;
  /** Formats a key for the log. Defaults to the key itself. */
  readonly describe?: (key: string) => string;
  /** Reconciles one key. */
  readonly sync: (key: string) => Task<SyncError>;
  /** Reads a key's state from the caches, for the loop log. Called when the key is enqueued, and around its sync. */
  readonly measure?: (key: string) => LoopReport | undefined;
  readonly limiter?: RateLimiter | undefined;
  /** Drops a key after this many consecutive retries. Unlimited by default. */
  readonly maxRetries?: number | undefined;
}

export class Engine implements ControllerView {
  readonly name: string;
  readonly queue: WorkQueue;
  readonly #process: Process;
  readonly #options: EngineOptions;
  readonly decisions: Decision[] = [];
  /** Undefined until the caches have synced, and if loops are not recorded. */
  loop: LoopRun | undefined;
  #syncs = 0;

  constructor(process: Process, options: EngineOptions) {
    this.#process = process;
    this.#options = options;
    this.name = options.name;
    this.queue = new WorkQueue(process, options.name, options.limiter);
    this.queue.onAdd = this.measure;
  }

  get queueLength(): number {
    return this.queue.length;
  }

  get processing(): readonly string[] {
    return this.queue.processing();
  }

  get lastDecision(): Decision | undefined {
    return this.decisions.at(-1);
  }

  /** The current sync's round, if rounds are being recorded. */
  get round(): SyncRound | undefined {
    return syncRound(this.#process);
  }

  /** Syncs finished so far. */
  get syncs(): number {
    return this.#syncs;
  }

  readonly enqueue = (obj: ApiObject): void => {
    this.queue.add(objectKey(obj));
  };

  readonly measure = (key: string): void => {
    const { measure } = this.#options;
    if (measure) this.loop?.report(key, measure(key));
  };

  /** Records a decision for display. */
  decide(key: string, want: Phrase, have: Phrase, action: Phrase): void {
    this.round?.compare(want, have, action);
    this.decisions.push({ key, want, have, action, at: this.#process.now });
    if (this.decisions.length > DECISIONS_KEPT) this.decisions.shift();
  }

  /** Starts the workers once the caches have synced. */
  start(synced: readonly Future<void>[]): void {
    this.#process.spawn(this.name, this.#begin(synced));
  }

  *#begin(synced: readonly Future<void>[]): Task {
    for (const future of synced) yield* future;
    this.loop = openLoop(this.#process, this.name);
    if (this.loop && this.queue.length > 0) this.loop.caughtUpAt = Infinity;
    for (let i = 0; i < this.#options.workers; i++) this.#process.spawn(this.name, this.#work());
  }

  *#work(): Task {
    const { queue } = this;
    const { name, sync, describe, maxRetries = Infinity } = this.#options;
    for (;;) {
      const key = yield* queue.get();
      this.measure(key);
      const error = yield* sync(key);
      this.#syncs++;
      const failed = error !== undefined && !isNamespaceTerminating(error);
      if (failed) logFailure(this.#process, name, describe?.(key) ?? key, error.message ?? "");
      if (failed && queue.numRequeues(key) < maxRetries) queue.addRateLimited(key);
      else queue.forget(key);
      queue.done(key);
      this.measure(key);
      if (this.loop?.series.has(key)) this.loop.reportError(key, failed ? error : undefined);
      if (this.loop?.caughtUpAt === Infinity && queue.length + this.processing.length === 0)
        this.loop.caughtUpAt = this.#process.now;
    }
  }
}
