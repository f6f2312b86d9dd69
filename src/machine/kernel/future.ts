import type { Kernel } from "./kernel";

/** A thread or race that waits for a future. */
export interface Waiter {
  /** Called once, in the event that settled the future. */
  settled(value: unknown, future: Future<unknown>): void;
}

/**
 * A value that settles once. In a task, `const v = yield* future` waits for it. There are no rejections: expected
 * failures are values, and bugs throw at once.
 */
export class Future<T> {
  readonly #kernel: Kernel;
  #settled = false;
  #value: T | undefined;
  /** The first waiter, which is nearly always the only one. */
  #waiter: Waiter | undefined;
  #others: Waiter[] | undefined;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  get settled(): boolean {
    return this.#settled;
  }

  /** The value; undefined until settled. */
  get value(): T | undefined {
    return this.#value;
  }

  /** Settles the future; later calls do nothing. Waiters resume in order within the current event. */
  resolve(value: T): void {
    if (this.#settled) return;
    this.#settled = true;
    this.#value = value;
    const waiter = this.#waiter;
    if (waiter === undefined) return;
    const others = this.#others;
    this.#waiter = undefined;
    this.#others = undefined;
    this.#kernel.ready(waiter, value, this as Future<unknown>);
    if (others !== undefined) for (const w of others) this.#kernel.ready(w, value, this as Future<unknown>);
  }

  /** If the future has already settled, the waiter is notified within the current event. */
  addWaiter(waiter: Waiter): void {
    if (this.#settled) this.#kernel.ready(waiter, this.#value, this as Future<unknown>);
    else if (this.#waiter === undefined) this.#waiter = waiter;
    else if (this.#others === undefined) this.#others = [waiter];
    else this.#others.push(waiter);
  }

  removeWaiter(waiter: Waiter): void {
    const others = this.#others;
    if (this.#waiter === waiter) {
      this.#waiter = others?.shift();
      return;
    }
    const i = others?.indexOf(waiter) ?? -1;
    if (i >= 0) others?.splice(i, 1);
  }

  /** Supports `yield*` in a task: waits until the future settles, and returns its value. */
  [Symbol.iterator](): Iterator<Future<T>, T, T> {
    return new Wait<T>(this);
  }
}

/** A hand-written iterator that is also its own result object, because most waits in a simulation go through it. */
class Wait<T> implements Iterator<Future<T>, T, T> {
  done = false;
  value: Future<T> | T | undefined;
  readonly #future: Future<T>;

  constructor(future: Future<T>) {
    this.#future = future;
  }

  next(value?: T): IteratorResult<Future<T>, T> {
    const future = this.#future;
    const hasWaited = this.value === future;
    this.done = hasWaited || future.settled;
    this.value = hasWaited ? value : this.done ? future.value : future;
    // `value` is the future until done, then the future's value.
    return this as IteratorResult<Future<T>, T>;
  }
}
