import { SECOND, type Micros } from "../../../machine/kernel/time";

interface Entry {
  readonly node: string;
  readonly uid: string;
  /** The earliest processing time, postponed after a failure. */
  processAt: Micros;
}

/**
 * A zone's rate-limited queue of nodes to taint NoExecute
 * (`pkg/controller/nodelifecycle/scheduler/rate_limited_queue.go`). A processed node cannot be queued again until it is
 * removed.
 */
export class ZoneQueue {
  readonly #entries = new Map<string, Entry>();
  readonly #known = new Set<string>();
  #rate: number;
  /** When the next token is available. Tokens do not accumulate. */
  #tokenAt: Micros = 0;

  /** `rate` is in nodes per second; 0 pauses the queue. */
  constructor(rate: number) {
    this.#rate = rate;
  }

  get rate(): number {
    return this.#rate;
  }

  get size(): number {
    return this.#entries.size;
  }

  /** False if the node is queued or done already. */
  add(node: string, uid: string, now: Micros): boolean {
    if (this.#known.has(node)) return false;
    this.#known.add(node);
    this.#entries.set(node, { node, uid, processAt: now });
    return true;
  }

  /** Forgets a node; false if it was neither queued nor done. */
  remove(node: string): boolean {
    this.#entries.delete(node);
    return this.#known.delete(node);
  }

  has(node: string): boolean {
    return this.#known.has(node);
  }

  /** Changes the rate. A throttled queue starts without a token. */
  setRate(rate: number, now: Micros): void {
    if (rate === this.#rate) return;
    const waiting = this.#rate === 0 || this.#tokenAt > now;
    this.#rate = rate;
    this.#tokenAt = waiting && rate > 0 ? now + Math.round(SECOND / rate) : now;
  }

  /** When the next node may be taken; undefined if there is none, or the rate is 0. */
  nextTime(): Micros | undefined {
    if (this.#rate === 0) return undefined;
    const head = this.#head();
    return head === undefined ? undefined : Math.max(head.processAt, this.#tokenAt);
  }

  /** Consumes a token and returns the next node, or undefined if none is due. */
  take(now: Micros): { readonly node: string; readonly uid: string } | undefined {
    const at = this.nextTime();
    if (at === undefined || at > now) return undefined;
    this.#tokenAt = now + Math.round(SECOND / this.#rate);
    return this.#head();
  }

  /** Marks a node as processed. */
  done(node: string): void {
    this.#entries.delete(node);
  }

  /** Schedules a retry. */
  retry(node: string, at: Micros): void {
    const entry = this.#entries.get(node);
    if (entry === undefined) return;
    entry.processAt = at;
    this.#entries.delete(node);
    this.#entries.set(node, entry);
  }

  /** Returns the earliest entry. Retried entries can be out of order. */
  #head(): Entry | undefined {
    let head: Entry | undefined;
    for (const entry of this.#entries.values()) {
      if (head === undefined || entry.processAt < head.processAt) head = entry;
    }
    return head;
  }
}
