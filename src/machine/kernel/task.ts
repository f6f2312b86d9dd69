import { Future, type Waiter } from "./future";
import type { Kernel } from "./kernel";
import type { Micros } from "./time";

/** The result of a wait that timed out. */
export const TIMED_OUT: unique symbol = Symbol("timed out");

/** A wait for a future with a timeout. Created by `within`. */
export class TimedWait {
  readonly future: Future<unknown>;
  readonly limit: Micros;
  constructor(future: Future<unknown>, limit: Micros) {
    this.future = future;
    this.limit = limit;
  }
}

/** The values that a task may yield: microseconds to sleep, a future, or a wait with a timeout. */
export type Effect = number | Future<unknown> | Future<never> | TimedWait;

/**
 * A coroutine of a process: a generator that yields effects and composes with `yield*`.
 * It reads like async code, but never resumes after its process has ended.
 */
// oxlint-disable-next-line typescript/no-explicit-any -- the result type depends on the yielded effect
export type Task<T = void> = Generator<any, T, any>;

/** Distinguishes a task from a plain value. */
export function isTask<T extends object>(value: T | Task<T>): value is Task<T> {
  return "next" in value && typeof value.next === "function";
}

export function* sleep(us: Micros): Task {
  yield us;
}

/** Waits up to `limit` microseconds for a future. Returns its value, or `TIMED_OUT`. */
export function* within<T>(future: Future<T>, limit: Micros): Task<T | typeof TIMED_OUT> {
  if (future.settled) return future.value as T;
  return (yield new TimedWait(future as Future<unknown>, limit)) as T | typeof TIMED_OUT;
}

/** Waits for the first of several futures, and returns its index. The lowest index wins a tie. */
export function* race(
  kernel: Kernel,
  futures: readonly Future<never>[] | readonly Future<unknown>[],
): Task<number> {
  for (let i = 0; i < futures.length; i++) if (futures[i]?.settled) return i;
  const first = new Future<number>(kernel);
  const waiter: Waiter = {
    settled(_value, future) {
      if (first.settled) return;
      first.resolve((futures as readonly Future<unknown>[]).indexOf(future));
    },
  };
  for (const f of futures) (f as Future<unknown>).addWaiter(waiter);
  try {
    return yield* first;
  } finally {
    for (const f of futures) (f as Future<unknown>).removeWaiter(waiter);
  }
}

/** A reusable notification. `wait()` returns a future that settles on the next `notify()`. */
export class Signal {
  readonly #kernel: Kernel;
  #next: Future<void> | undefined;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  wait(): Future<void> {
    return (this.#next ??= new Future<void>(this.#kernel));
  }

  notify(): void {
    const f = this.#next;
    this.#next = undefined;
    f?.resolve();
  }
}

/** The array capacity that an empty mailbox retains. */
const RETAINED_CAPACITY = 64;

/** An unbounded first-in first-out queue between tasks. */
export class Mailbox<T> {
  readonly #kernel: Kernel;
  /** Queued items are those from `#head` up to `#tail`. The array is reused when empty. */
  #items: T[] = [];
  #head = 0;
  #tail = 0;
  #waiting: Future<void> | undefined;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  get size(): number {
    return this.#tail - this.#head;
  }

  push(item: T): void {
    this.#items[this.#tail++] = item;
    const w = this.#waiting;
    if (w !== undefined) {
      this.#waiting = undefined;
      w.resolve();
    }
  }

  /** Takes the oldest item; undefined when empty. */
  take(): T | undefined {
    if (this.#head === this.#tail) return undefined;
    const item = this.#items[this.#head] as T;
    this.#items[this.#head] = undefined as T;
    this.#head++;
    if (this.#head === this.#tail) {
      if (this.#tail > RETAINED_CAPACITY) this.#items = [];
      this.#head = this.#tail = 0;
    } else if (this.#head > RETAINED_CAPACITY && this.#head * 2 > this.#tail) {
      this.#items = this.#items.slice(this.#head, this.#tail);
      this.#tail -= this.#head;
      this.#head = 0;
    }
    return item;
  }

  /** Returns a future that settles when the mailbox is not empty. */
  nonEmpty(): Future<void> {
    this.#waiting ??= new Future<void>(this.#kernel);
    const w = this.#waiting;
    if (this.size > 0) {
      this.#waiting = undefined;
      w.resolve();
    }
    return w;
  }

  /** Waits until there is an item, and takes it. */
  *receive(): Task<T> {
    while (this.size === 0) yield this.nonEmpty();
    return this.take() as T;
  }
}
