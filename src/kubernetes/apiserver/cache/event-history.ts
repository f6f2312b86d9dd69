import { SECOND, type Micros } from "../../../machine/kernel/time";
import type { CacheEvent } from "./cache-event";

/** The minimum capacity. Events within the time window are also kept, up to `MAX_EVENTS`. */
const MIN_EVENTS = 100;
const MAX_EVENTS = 102_400;
const WINDOW: Micros = 75 * SECOND;

/**
 * Recent events of one resource in revision order, for watches that start in the past (apiserver
 * `pkg/storage/cacher/watch_cache.go`).
 */
export class EventHistory {
  #events: CacheEvent[] = [];
  #head = 0;
  #floor = 0;

  /** The oldest revision that a watch can resume from. */
  get floor(): number {
    return this.#floor;
  }

  get size(): number {
    return this.#events.length - this.#head;
  }

  /** Clears the history after a relist at `revision`. */
  reset(revision: number): void {
    this.#events = [];
    this.#head = 0;
    this.#floor = revision;
  }

  append(event: CacheEvent): void {
    this.#events.push(event);
    const horizon = event.at - WINDOW;
    while (this.size > MIN_EVENTS) {
      const oldest = this.#events[this.#head] as CacheEvent;
      if (oldest.at >= horizon && this.size <= MAX_EVENTS) break;
      this.#head++;
      this.#floor = (this.#events[this.#head] as CacheEvent).revision - 1;
    }
    if (this.#head > 256 && this.#head * 2 > this.#events.length) {
      this.#events = this.#events.slice(this.#head);
      this.#head = 0;
    }
  }

  /** Returns the events after `revision`; undefined if some have been evicted. */
  since(revision: number): readonly CacheEvent[] | undefined {
    if (revision < this.#floor) return undefined;
    const events = this.#events;
    let low = this.#head;
    let high = events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((events[middle] as CacheEvent).revision <= revision) low = middle + 1;
      else high = middle;
    }
    return events.slice(low);
  }
}
