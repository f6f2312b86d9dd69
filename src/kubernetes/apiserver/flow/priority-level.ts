/**
 * A priority level's seats, held by executing requests, and its queues of waiting requests (apiserver
 * `pkg/util/flowcontrol/fairqueuing/queueset`, `pkg/util/shufflesharding`).
 *
 * Uses start-time fair queuing, counted in seats: each queue's start tag advances by the seats of every dispatched
 * request, and the lowest tag goes next. A queue that was empty starts at the last dispatched tag, so it cannot
 * accumulate credit. Upstream counts seat-seconds, estimated and later corrected; here all requests count as equally
 * long.
 */
import { Future, type Waiter } from "../../../machine/kernel/future";
import type { Kernel } from "../../../machine/kernel/kernel";
import { Rng } from "../../../machine/kernel/rng";
import { within, type Task } from "../../../machine/kernel/task";
import type { Micros } from "../../../machine/kernel/time";

/** A priority level's concurrency and queuing limits. */
export interface LevelLimits {
  /** Seats; Infinity for the exempt level. */
  readonly seats: number;
  /** If absent, requests that find no free seat are rejected. */
  readonly queuing?: Queuing;
}

export interface Queuing {
  readonly queues: number;
  readonly handSize: number;
  readonly queueLengthLimit: number;
}

interface Waiting {
  readonly seats: number;
  /** Settles when the request is dispatched or its client disconnects. */
  readonly outcome: Future<"seated" | "gone">;
}

class Queue {
  readonly requests: Waiting[] = [];
  /** The total seats that the queued requests need. */
  seats = 0;
  /** Start tag of its next request. */
  start = 0;
}

/** The maximum seats per request, at the default server concurrency. */
const WIDTH_MAX = 10;
const WIDTH_PART = 0.15;
const HANDS_MAX = 1024;
const NO_LIMITS: LevelLimits = { seats: Infinity };

export class PriorityLevel {
  readonly name: string;
  /** Seats taken. */
  inUse = 0;
  /** Requests in queues. */
  waiting = 0;
  readonly #kernel: Kernel;
  #limits = NO_LIMITS;
  #queues: Queue[] = [];
  /** Non-empty queues, including those from a previous configuration. */
  #busy: Queue[] = [];
  /** Start tag of the last dispatched request. */
  #virtualTime = 0;
  #hands = new Map<string, readonly number[]>();

  constructor(kernel: Kernel, name: string) {
    this.#kernel = kernel;
    this.name = name;
  }

  get limits(): LevelLimits {
    return this.#limits;
  }

  /** The maximum number of seats per request. */
  get widest(): number {
    const { seats, queuing } = this.#limits;
    if (queuing === undefined) return Math.min(WIDTH_MAX, Math.max(1, seats));
    const part = Math.min(WIDTH_PART * seats, Math.floor(seats / queuing.handSize));
    return Math.max(1, Math.min(WIDTH_MAX, Math.floor(part)));
  }

  /** Updates the limits. Waiting requests stay in their queues. */
  configure(limits: LevelLimits): void {
    const before = this.#limits.queuing;
    this.#limits = limits;
    const { queuing } = limits;
    if (queuing?.queues !== before?.queues || queuing?.handSize !== before?.handSize) {
      this.#queues = Array.from({ length: queuing?.queues ?? 0 }, () => new Queue());
      this.#hands = new Map();
    }
    this.#dispatchWaiting();
  }

  /** Acquires seats if they are free and no request is queued. */
  take(seats: number): boolean {
    if (this.waiting > 0 || !this.#fits(seats)) return false;
    this.inUse += seats;
    return true;
  }

  release(seats: number): void {
    this.inUse -= seats;
    if (this.waiting > 0) this.#dispatchWaiting();
  }

  /**
   * Waits for seats in the shortest queue of the flow's hand.
   *
   * @param gone settles when the client cancels
   * @returns false if the queue is full, the wait timed out, or the client canceled
   */
  *wait(flow: string, seats: number, timeout: Micros, gone: Future<void>): Task<boolean> {
    const { queuing } = this.#limits;
    if (queuing === undefined) return false;
    const queue = this.#shortest(this.#handOf(flow, queuing));
    if (queue === undefined || queue.requests.length >= queuing.queueLengthLimit) return false;
    const request: Waiting = { seats, outcome: new Future(this.#kernel) };
    this.#enqueue(queue, request);
    const leaving: Waiter = { settled: () => request.outcome.resolve("gone") };
    gone.addWaiter(leaving);
    yield* within(request.outcome, timeout);
    gone.removeWaiter(leaving);
    if (request.outcome.value === "seated") return true;
    this.#leave(queue, request);
    return false;
  }

  /** An oversized request may run alone, so that a lowered limit cannot starve it. */
  #fits(seats: number): boolean {
    const limit = this.#limits.seats;
    return this.inUse + seats <= limit || (this.inUse === 0 && limit > 0);
  }

  #handOf(flow: string, { queues, handSize }: Queuing): readonly number[] {
    const known = this.#hands.get(flow);
    if (known !== undefined) return known;
    if (this.#hands.size >= HANDS_MAX) this.#hands.clear();
    const hand = dealHand(flow, queues, handSize);
    this.#hands.set(flow, hand);
    return hand;
  }

  #shortest(hand: readonly number[]): Queue | undefined {
    let best: Queue | undefined;
    for (const index of hand) {
      const queue = this.#queues[index];
      if (queue !== undefined && (best === undefined || queue.seats < best.seats)) best = queue;
    }
    return best;
  }

  #enqueue(queue: Queue, request: Waiting): void {
    if (queue.requests.length === 0) {
      queue.start = Math.max(queue.start, this.#virtualTime);
      this.#busy.push(queue);
    }
    queue.requests.push(request);
    queue.seats += request.seats;
    this.waiting++;
  }

  #leave(queue: Queue, request: Waiting): void {
    const at = queue.requests.indexOf(request);
    if (at >= 0) this.#remove(queue, at);
    // The removed request may have been blocking narrower ones.
    this.#dispatchWaiting();
  }

  #remove(queue: Queue, at: number): Waiting {
    const [request] = queue.requests.splice(at, 1) as [Waiting];
    queue.seats -= request.seats;
    this.waiting--;
    if (queue.requests.length === 0) this.#busy.splice(this.#busy.indexOf(queue), 1);
    return request;
  }

  #dispatchWaiting(): void {
    while (this.waiting > 0) {
      const queue = this.#next();
      const first = queue?.requests[0];
      if (queue === undefined || first === undefined || !this.#fits(first.seats)) return;
      this.#remove(queue, 0);
      this.#virtualTime = queue.start;
      queue.start += first.seats;
      if (first.outcome.settled) continue;
      this.inUse += first.seats;
      first.outcome.resolve("seated");
    }
  }

  /** Returns the non-empty queue with the lowest start tag. Ties go to the one that has been non-empty longest. */
  #next(): Queue | undefined {
    let best: Queue | undefined;
    for (const queue of this.#busy) if (best === undefined || queue.start < best.start) best = queue;
    return best;
  }
}

/** Picks distinct queues for a flow, based only on its name (shuffle sharding). */
export function dealHand(flow: string, queues: number, handSize: number): readonly number[] {
  const dealer = new Rng(queues, flow);
  const hand: number[] = [];
  while (hand.length < Math.min(handSize, queues)) {
    const card = dealer.below(queues);
    if (!hand.includes(card)) hand.push(card);
  }
  return hand;
}
