/**
 * The queue between informers and workers (client-go `util/workqueue`). Keys are deduplicated, and never processed
 * by two workers at once. A worker inherits the causal context in which its key was added.
 */
import type { KernelEvent } from "../../machine/kernel/event-queue";
import { Future } from "../../machine/kernel/future";
import type { Kernel } from "../../machine/kernel/kernel";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import type { Micros } from "../../machine/kernel/time";
import { DefaultLimiter, type RateLimiter } from "./rate-limiter";
import { SyncRound, syncRound, type WatchChange } from "./sync-round";
import { introspectionOf, type ClientIntrospection } from "./introspection";

interface DelayedKey {
  readonly key: string;
  readonly readyAt: Micros;
  readonly timer: KernelEvent;
}

export class WorkQueue {
  readonly name: string;
  /** The controller's name. Differs from `name` for a controller's second queue. */
  readonly loop: string;
  /** Called whenever a key is added, for the loop log. It must not influence the run. */
  onAdd: ((key: string) => void) | undefined;
  readonly #introspection: ClientIntrospection | undefined;
  /** The change that enqueued each key, for its round. */
  readonly #changes = new Map<string, WatchChange>();
  readonly #process: Process;
  readonly #kernel: Kernel;
  readonly #limiter: RateLimiter;
  #queue: string[] = [];
  #head = 0;
  /** Keys that need processing, each with the event that added it. */
  readonly #dirty = new Map<string, KernelEvent>();
  readonly #processing = new Set<string>();
  readonly #waiting = new Map<string, DelayedKey>();
  readonly #idleWorkers: Future<void>[] = [];

  constructor(process: Process, name: string, limiter: RateLimiter = new DefaultLimiter()) {
    this.#process = process;
    this.#kernel = process.kernel;
    this.name = name;
    this.loop = name.replace(/(?<=-controller)[-/].*/, "");
    this.#introspection = introspectionOf(process);
    this.#introspection?.queues.push(this);
    this.#limiter = limiter;
  }

  /** The number of keys ready for processing. */
  get length(): number {
    return this.#queue.length - this.#head;
  }

  /** The keys currently being processed. */
  processing(): string[] {
    return [...this.#processing];
  }

  /** The delayed keys with their due times, unsorted. */
  delayed(): { readonly key: string; readonly readyAt: Micros }[] {
    return [...this.#waiting.values()].map(({ key, readyAt }) => ({ key, readyAt }));
  }

  /** Adds a key unless it is queued. A key being processed is requeued after `done`. */
  add(key: string): void {
    const context = this.#kernel.context;
    const known = this.#dirty.get(key);
    this.onAdd?.(key);
    this.#noteChange(key);
    if (known !== undefined) {
      // Prefer a cause that is part of a story to a quiet one.
      if (known.quiet && !context.quiet) this.#dirty.set(key, context);
      return;
    }
    this.#dirty.set(key, context);
    if (!this.#processing.has(key)) this.#push(key);
  }

  /** Adds a key after a delay. The earliest of several due times wins. */
  addAfter(key: string, delay: Micros): void {
    if (delay <= 0) {
      this.add(key);
      return;
    }
    this.#noteChange(key);
    const readyAt = this.#kernel.now + delay;
    const known = this.#waiting.get(key);
    if (known !== undefined) {
      if (known.readyAt <= readyAt) return;
      this.#kernel.cancel(known.timer);
    }
    const timer = this.#process.after(delay, (k: string) => this.#onDelayElapsed(k), key);
    this.#waiting.set(key, { key, readyAt, timer });
  }

  /** Adds a key that failed, as soon as its rate limit allows. */
  addRateLimited(key: string): void {
    const delay = this.#limiter.when(key, this.#kernel.now);
    const round = syncRound(this.#process);
    if (round?.subject === key) round.retryAfter = delay;
    this.addAfter(key, delay);
  }

  /** Resets a key's failure count. */
  forget(key: string): void {
    this.#limiter.forget(key);
  }

  /** Returns the number of consecutive failures of a key. */
  numRequeues(key: string): number {
    return this.#limiter.failures(key);
  }

  /** Waits for the next key, and adopts the context of the event that added it. The caller must call `done`. */
  *get(): Task<string> {
    while (this.#head === this.#queue.length) {
      const wake = new Future<void>(this.#kernel);
      this.#idleWorkers.push(wake);
      yield wake;
    }
    const key = this.#shift();
    const context = this.#dirty.get(key);
    this.#dirty.delete(key);
    this.#processing.add(key);
    if (context !== undefined) this.#kernel.adopt(context);
    const round = this.#kernel.rounds?.begin(
      new SyncRound(this.#process, this.loop, key),
      this.#kernel.context.quiet,
    );
    if (round) {
      round.queue = { waiting: this.length, retries: this.numRequeues(key) };
      round.change = this.#changes.get(key);
      this.#changes.delete(key);
    }
    return key;
  }

  /** Processes keys forever. `sync` returns false to retry a key. */
  *work(sync: (key: string) => Task<boolean>): Task {
    for (;;) {
      const key = yield* this.get();
      if (yield* sync(key)) this.forget(key);
      else this.addRateLimited(key);
      this.done(key);
    }
  }

  /** Marks a key as processed, and requeues it if it was added meanwhile. */
  done(key: string): void {
    this.#kernel.rounds?.end(syncRound(this.#process));
    this.#processing.delete(key);
    if (this.#dirty.has(key)) this.#push(key);
  }

  /** The change that enqueues a key overrides one that only scheduled a delayed add. */
  #noteChange(key: string): void {
    const change = this.#introspection?.change;
    if (change && !(this.#changes.has(key) && this.#dirty.has(key))) this.#changes.set(key, change);
  }

  #onDelayElapsed(key: string): void {
    this.#waiting.delete(key);
    if (this.#process.alive) this.add(key);
  }

  #push(key: string): void {
    this.#queue.push(key);
    this.#idleWorkers.shift()?.resolve();
  }

  #shift(): string {
    const key = this.#queue[this.#head] as string;
    this.#head++;
    if (this.#head === this.#queue.length) {
      this.#queue = [];
      this.#head = 0;
    } else if (this.#head > 64 && this.#head * 2 > this.#queue.length) {
      this.#queue = this.#queue.slice(this.#head);
      this.#head = 0;
    }
    return key;
  }
}
