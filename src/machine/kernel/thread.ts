import { assert, AssertionError } from "../../shared/assert";
import type { KernelEvent } from "./event-queue";
import type { Freezer } from "./freezer";
import { Future, type Waiter } from "./future";
import type { Kernel } from "./kernel";
import type { Process } from "./process";
import type { Round } from "./round";
import { TIMED_OUT, TimedWait, type Task } from "./task";
import type { Micros } from "./time";
import type { Span } from "./tracing";

/** Thrown by `Process.exit` to unwind the caller. Code that catches it must rethrow it. */
export const EXIT: unique symbol = Symbol("exit");

/**
 * The shared generator `next`. Each generator function has its own prototype, so `task.next` would need a fresh
 * lookup on every call.
 */
const next = (Object.getPrototypeOf(function* () {}) as { readonly prototype: Generator }).prototype.next;

/** A running task of a process. Ends with its generator, with `cancel`, or silently with its process. */
export class Thread<T = unknown> implements Waiter {
  readonly name: string;
  /** Settles with the task's result. Never settles if the task is canceled or killed. */
  readonly done: Future<T>;
  /** Set while the thread is frozen. */
  freezer: Freezer | undefined;
  readonly #kernel: Kernel;
  readonly #task: Task<T>;
  readonly #process: Process;
  #timer: KernelEvent | undefined;
  #waitingFor: Future<unknown> | undefined;
  /** The current round, initially inherited from the spawning thread. */
  #round: Round | undefined;
  /** The current span, initially inherited from the spawning thread. */
  #span: Span | undefined;
  #dead = false;
  #running = false;
  #cancelled = false;

  constructor(process: Process, name: string, task: Task<T>) {
    const { kernel } = process;
    this.#process = process;
    this.#kernel = kernel;
    this.name = name;
    this.done = new Future<T>(kernel);
    this.#task = task;
    this.#span = kernel.span;
    const round = kernel.rounds?.current;
    this.#round = round?.process === process ? round : undefined;
  }

  get alive(): boolean {
    return !this.#dead;
  }

  /** The time at which the thread's sleep or timed wait ends; undefined if it has no timer. */
  get wakesAt(): Micros | undefined {
    return this.#timer?.at;
  }

  /** Runs the task up to its first wait. Called once, by the process. */
  start(): void {
    this.#resume(undefined);
  }

  settled(value: unknown): void {
    if (this.#dead) return;
    this.#waitingFor = undefined;
    if (this.#timer !== undefined) {
      this.#kernel.cancel(this.#timer);
      this.#timer = undefined;
    }
    this.#resume(value);
  }

  /**
   * Cancels the task from within its process, and runs its `finally` blocks, which must not wait. A task that cancels
   * itself continues until its next wait.
   */
  cancel(): void {
    if (this.#dead) return;
    this.kill();
    if (this.#running) this.#cancelled = true;
    else this.#unwind();
  }

  /** Ends the task like a crash, without running its `finally` blocks. */
  kill(): void {
    this.#dead = true;
    this.#cancelled = false;
    this.#waitingFor?.removeWaiter(this);
    this.#waitingFor = undefined;
    if (this.#timer !== undefined) this.#kernel.cancel(this.#timer);
    this.#timer = undefined;
  }

  #resumeLater(input: unknown): void {
    this.freezer?.hold(() => this.settled(input));
  }

  #resume(input: unknown): void {
    if (this.freezer !== undefined) {
      this.#resumeLater(input);
      return;
    }
    const kernel = this.#kernel;
    const { rounds, span } = kernel;
    const outer = rounds?.current;
    kernel.span = this.#span;
    if (rounds !== undefined) rounds.current = this.#round?.endedAt === undefined ? this.#round : undefined;
    try {
      this.#run(input);
    } finally {
      this.#span = kernel.span;
      kernel.span = span;
      this.#round = rounds?.current;
      if (rounds !== undefined) rounds.current = outer;
    }
  }

  #run(input: unknown): void {
    let value = input;
    for (;;) {
      let r: IteratorResult<unknown, T>;
      this.#running = true;
      try {
        r = next.call(this.#task, value) as IteratorResult<unknown, T>;
      } catch (e) {
        // An EXIT thrown for another process must not silently end this thread.
        if (e !== EXIT || !this.#dead) this.#process.failed(e);
        return;
      }
      this.#running = false;
      if (this.#dead) {
        if (this.#cancelled) this.#unwind();
        return;
      }
      if (r.done) {
        this.#dead = true;
        this.#process.ended(this as Thread);
        this.done.resolve(r.value);
        return;
      }
      const effect = r.value;
      if (typeof effect === "number") {
        // As in Go, a negative sleep takes no time.
        this.#timer = this.#kernel.schedule(effect < 0 ? 0 : effect, wake, this as Thread);
        return;
      }
      if (effect instanceof Future) {
        if (effect.settled) {
          value = effect.value;
          continue;
        }
        this.#waitingFor = effect as Future<unknown>;
        effect.addWaiter(this);
        return;
      }
      if (!(effect instanceof TimedWait)) {
        this.#process.failed(new AssertionError(`${this.name} yielded ${String(effect)}`));
        return;
      }
      const { future, limit } = effect;
      if (future.settled) {
        value = future.value;
        continue;
      }
      this.#waitingFor = future;
      future.addWaiter(this);
      this.#timer = this.#kernel.schedule(limit < 0 ? 0 : limit, timeOut, this as Thread);
      return;
    }
  }

  #unwind(): void {
    this.#cancelled = false;
    try {
      const r = this.#task.return(undefined as T);
      assert(r.done === true, () => `thread ${this.name} waits in a finally block`);
    } catch (e) {
      if (e !== EXIT) this.#process.failed(e);
    }
    this.#process.ended(this as Thread);
  }

  /** Called by the sleep timer. */
  wake(): void {
    if (this.#dead) return;
    this.#timer = undefined;
    this.#resume(undefined);
  }

  /** Called when a timed wait expires. */
  timeOut(): void {
    if (this.#dead) return;
    this.#timer = undefined;
    this.#waitingFor?.removeWaiter(this);
    this.#waitingFor = undefined;
    this.#resume(TIMED_OUT);
  }
}

function wake(thread: Thread): void {
  thread.wake();
}

function timeOut(thread: Thread): void {
  thread.timeOut();
}
