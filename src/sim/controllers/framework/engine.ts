/**
 * The reconcile loop shared by all controllers: informers enqueue keys, and each worker syncs one object at a time.
 * Failed keys are requeued with backoff.
 */
import type { ApiObject, Status } from "../../api/types";
import type { RateLimiter } from "../../client/rate-limiter";
import { isNamespaceTerminating } from "../../client/transport-error";
import { WorkQueue } from "../../client/work-queue";
import type { Future } from "../../kernel/future";
import type { Process } from "../../kernel/process";
import { syncRound, type SyncRound } from "../../client/sync-round";
import type { Task } from "../../kernel/task";
import type { Micros } from "../../kernel/time";
import { objectKey } from "../../api/objects/meta";
import { logFailure, type EngineName } from "./failures";
import type { Phrase } from "../../client/phrases";

const DECISIONS_KEPT = 64;

/** What a controller last saw, compared and did: the loop that a class is to watch. */
export interface Decision {
  readonly key: string;
  /** What the spec wants, e.g. 3 pods. */
  readonly want: Phrase;
  /** The state observed in the controller's caches. */
  readonly have: Phrase;
  /** What it does about it, e.g. create 2 pods; `nothing` when they agree. */
  readonly action: Phrase;
  readonly at: Micros;
}

/** A controller as the read model sees it. */
export interface ControllerView {
  /** The name that `--controllers` knows. */
  readonly name: string;
  readonly queueLength: number;
  /** Keys that its workers have in hand. */
  readonly processing: readonly string[];
  readonly lastDecision: Decision | undefined;
  /** The newest ones, oldest first. */
  readonly decisions: readonly Decision[];
}

/** What went wrong in a sync; undefined: all is well. */
export type SyncError = Status | undefined;

export interface EngineOptions {
  readonly name: EngineName;
  readonly workers: number;
  /** How the log names what a key stands for; default: by the key. */
  readonly describe?: (key: string) => string;
  /** Looks at one key and acts. Reads only from informers, writes through the API. */
  readonly sync: (key: string) => Task<SyncError>;
  readonly limiter?: RateLimiter | undefined;
  /** Give a key up after so many retries in a row; default: never. */
  readonly maxRetries?: number | undefined;
}

export class Engine implements ControllerView {
  readonly name: string;
  readonly queue: WorkQueue;
  readonly #process: Process;
  readonly #options: EngineOptions;
  readonly decisions: Decision[] = [];
  #syncs = 0;

  constructor(process: Process, options: EngineOptions) {
    this.#process = process;
    this.#options = options;
    this.name = options.name;
    this.queue = new WorkQueue(process, options.name, options.limiter);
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

  /** Of the sync that runs, where rounds are noted. */
  get round(): SyncRound | undefined {
    return syncRound(this.#process);
  }

  /** Syncs finished so far. */
  get syncs(): number {
    return this.#syncs;
  }

  /** Puts an object's key into the queue. */
  readonly enqueue = (obj: ApiObject): void => {
    this.queue.add(objectKey(obj));
  };

  /** Notes what the controller decided, for those who watch it. */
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
    for (let i = 0; i < this.#options.workers; i++) this.#process.spawn(this.name, this.#work());
  }

  *#work(): Task {
    const { queue } = this;
    const { name, sync, describe, maxRetries = Infinity } = this.#options;
    for (;;) {
      const key = yield* queue.get();
      const error = yield* sync(key);
      this.#syncs++;
      const failed = error !== undefined && !isNamespaceTerminating(error);
      if (failed) logFailure(this.#process, name, describe?.(key) ?? key, error.message ?? "");
      if (failed && queue.numRequeues(key) < maxRetries) queue.addRateLimited(key);
      else queue.forget(key);
      queue.done(key);
    }
  }
}
