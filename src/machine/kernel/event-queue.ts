import type { Micros } from "./time";

/**
 * A scheduled event. Events run in order of (at, id), and `id` also identifies them in the trace.
 *
 * A running event is the causal context. Events that it schedules inherit `story` (the newest fact in its chain of
 * causes) and `quiet` (routine traffic such as heartbeats).
 */
export class KernelEvent {
  readonly at: Micros;
  readonly id: number;
  /** Id of the event that scheduled this one; 0 for none. */
  readonly cause: number;
  /** Id of the newest fact that led here. */
  readonly story: number;
  readonly quiet: boolean;
  readonly run: ((arg: never) => void) | undefined;
  arg: unknown;
  /** True once the event has run or was cancelled. */
  over: boolean;

  /** Without `run` the event never executes, and serves only as a causal context. */
  constructor(
    at: Micros,
    id: number,
    cause: number,
    story: number,
    quiet: boolean,
    run?: (arg: never) => void,
    arg?: unknown,
  ) {
    this.at = at;
    this.id = id;
    this.cause = cause;
    this.story = story;
    this.quiet = quiet;
    this.run = run;
    this.arg = arg;
    this.over = run === undefined;
  }
}

/** Virtual time is cut into slots of 2^20 µs, a little more than a second. */
const SLOT: Micros = 1 << 20;
/** Up to this many cancelled events are kept without a sweep. */
const MAX_CANCELLED = 1024;

/**
 * Pending events: near ones in a binary min-heap, later ones in time slots that move to the heap when due. Most
 * distant events are call timeouts that get cancelled, and cost almost nothing in a slot. Cancelled events are
 * dropped when they reach the top, or in a sweep when there are many.
 */
export class EventQueue {
  #heap: KernelEvent[] = [];
  /** Events at or after this time go into slots. Always a slot boundary. */
  #horizon: Micros = SLOT;
  readonly #slots = new Map<number, KernelEvent[]>();
  /** The indexes of the slots in use, in descending order. */
  readonly #order: number[] = [];
  #inSlots = 0;
  #cancelled = 0;

  /** The number of pending events, excluding canceled ones. */
  get size(): number {
    return this.#heap.length + this.#inSlots - this.#cancelled;
  }

  push(event: KernelEvent): void {
    if (event.at < this.#horizon) this.#heapPush(event);
    else this.#defer(event);
  }

  /** Returns the time of the next event that is not canceled, or undefined. */
  peekTime(): Micros | undefined {
    return this.#next()?.at;
  }

  pop(): KernelEvent | undefined {
    return this.popUntil(Number.POSITIVE_INFINITY);
  }

  /** Pops the next event if it is due at or before `until`. */
  popUntil(until: Micros): KernelEvent | undefined {
    const next = this.#next();
    if (next === undefined || next.at > until) return undefined;
    this.#heapPop();
    next.over = true;
    return next;
  }

  /** Does nothing if the event has already run. */
  cancel(event: KernelEvent): void {
    if (event.over) return;
    event.over = true;
    event.arg = undefined;
    this.#cancelled++;
    if (this.#cancelled > MAX_CANCELLED && this.#cancelled * 2 > this.#heap.length + this.#inSlots)
      this.#sweep();
  }

  /** Returns the pending events, unordered and including canceled ones (`over`). For views only. */
  pending(): readonly KernelEvent[] {
    return [...this.#heap, ...[...this.#slots.values()].flat()];
  }

  /** The first event that is not cancelled, at the top of the heap. */
  #next(): KernelEvent | undefined {
    for (;;) {
      const top = this.#heap[0];
      if (top === undefined) {
        if (this.#order.length === 0) return undefined;
        this.#loadNextSlot();
      } else if (top.over) {
        this.#heapPop();
        this.#cancelled--;
      } else return top;
    }
  }

  /** Puts a distant event into its slot. */
  #defer(event: KernelEvent): void {
    const number = Math.floor(event.at / SLOT);
    const slot = this.#slots.get(number);
    this.#inSlots++;
    if (slot !== undefined) {
      slot.push(event);
      return;
    }
    this.#slots.set(number, [event]);
    const order = this.#order;
    let i = order.length;
    while (i > 0 && (order[i - 1] as number) < number) i--;
    order.splice(i, 0, number);
  }

  /** Moves the next slot's events into the empty heap. */
  #loadNextSlot(): void {
    const number = this.#order.pop() as number;
    const slot = this.#slots.get(number) as KernelEvent[];
    this.#slots.delete(number);
    this.#inSlots -= slot.length;
    this.#horizon = (number + 1) * SLOT;
    for (const event of slot) {
      if (event.over) this.#cancelled--;
      else this.#heapPush(event);
    }
  }

  #heapPush(event: KernelEvent): void {
    const heap = this.#heap;
    let i = heap.length;
    heap.push(event);
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const p = heap[parent] as KernelEvent;
      if (p.at < event.at || (p.at === event.at && p.id < event.id)) break;
      heap[i] = p;
      i = parent;
    }
    heap[i] = event;
  }

  #heapPop(): void {
    const heap = this.#heap;
    const last = heap.pop();
    if (last !== undefined && heap.length > 0) this.#siftDown(last, 0);
  }

  #siftDown(event: KernelEvent, from: number): void {
    const heap = this.#heap;
    const n = heap.length;
    let i = from;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= n) break;
      let c = heap[child] as KernelEvent;
      const right = child + 1;
      if (right < n) {
        const r = heap[right] as KernelEvent;
        if (r.at < c.at || (r.at === c.at && r.id < c.id)) {
          child = right;
          c = r;
        }
      }
      if (event.at < c.at || (event.at === c.at && event.id < c.id)) break;
      heap[i] = c;
      i = child;
    }
    heap[i] = event;
  }

  #sweep(): void {
    this.#heap = this.#heap.filter(isPending);
    for (let i = (this.#heap.length >> 1) - 1; i >= 0; i--) this.#siftDown(this.#heap[i] as KernelEvent, i);
    this.#inSlots = 0;
    for (const [number, slot] of this.#slots) {
      const left = slot.filter(isPending);
      this.#slots.set(number, left);
      this.#inSlots += left.length;
    }
    this.#cancelled = 0;
  }
}

function isPending(event: KernelEvent): boolean {
  return !event.over;
}
