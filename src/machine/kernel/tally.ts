const MAX_NAMES = 16_384;

/**
 * Shared counters by name.
 *
 * When there are too many names, the least recently counted is evicted. New names start from the highest evicted
 * count, so a name never gets the same count twice.
 */
export class Tally {
  readonly #counts = new Map<string, number>();
  readonly #maxNames: number;
  #floor = 0;

  constructor(maxNames = MAX_NAMES) {
    this.#maxNames = maxNames;
  }

  /** The name's count. It may be too high once names have been evicted. */
  of(name: string): number {
    return this.#counts.get(name) ?? this.#floor;
  }

  /** Increments the name's count and returns the previous value. */
  add(name: string): number {
    const before = this.of(name);
    // Reinsert to keep the map in LRU order.
    this.#counts.delete(name);
    this.#counts.set(name, before + 1);
    if (this.#counts.size > this.#maxNames) this.#forgetOldest();
    return before;
  }

  #forgetOldest(): void {
    for (const [name, count] of this.#counts) {
      this.#counts.delete(name);
      this.#floor = Math.max(this.#floor, count);
      return;
    }
  }
}
