/** Connection and rate limits that keep one client from starving the others. */

/** Limits connections in total and per address. */
export class Places {
  readonly #most: number;
  readonly #mostFromOne: number;
  readonly #from = new Map<string, number>();
  #taken = 0;

  constructor(most: number, mostFromOne: number) {
    this.#most = most;
    this.#mostFromOne = mostFromOne;
  }

  /** @returns a function that releases the slot, or undefined if a limit is reached */
  take(address: string): (() => void) | undefined {
    const before = this.#from.get(address) ?? 0;
    if (this.#taken >= this.#most || before >= this.#mostFromOne) return undefined;
    this.#taken++;
    this.#from.set(address, before + 1);
    return () => {
      this.#taken--;
      const left = (this.#from.get(address) ?? 0) - 1;
      if (left > 0) this.#from.set(address, left);
      else this.#from.delete(address);
    };
  }
}

/** A token bucket with a burst size and a refill rate per second. */
export class Allowance {
  readonly #most: number;
  readonly #perSecond: number;
  #left: number;
  #at = performance.now();

  constructor(most: number, perSecond: number) {
    this.#most = most;
    this.#perSecond = perSecond;
    this.#left = most;
  }

  /** @returns whether the amount was within the limit */
  take(amount = 1): boolean {
    const now = performance.now();
    this.#left = Math.min(this.#most, this.#left + ((now - this.#at) / 1000) * this.#perSecond);
    this.#at = now;
    this.#left -= amount;
    return this.#left >= 0;
  }
}
