/** Connection and rate limits that keep one client from starving the others. */

/** Limits connections in total and per address. */
export class ConnectionLimiter {
  readonly #max: number;
  readonly #maxPerAddress: number;
  readonly #byAddress = new Map<string, number>();
  #taken = 0;

  constructor(max: number, maxPerAddress: number) {
    this.#max = max;
    this.#maxPerAddress = maxPerAddress;
  }

  /** @returns a function that releases the slot, or undefined if a limit is reached */
  take(address: string): (() => void) | undefined {
    const before = this.#byAddress.get(address) ?? 0;
    if (this.#taken >= this.#max || before >= this.#maxPerAddress) return undefined;
    this.#taken++;
    this.#byAddress.set(address, before + 1);
    return () => {
      this.#taken--;
      const left = (this.#byAddress.get(address) ?? 0) - 1;
      if (left > 0) this.#byAddress.set(address, left);
      else this.#byAddress.delete(address);
    };
  }
}

/** A token bucket with a burst size and a refill rate per second. */
export class RateLimiter {
  readonly #max: number;
  readonly #perSecond: number;
  #tokens: number;
  #at = performance.now();

  constructor(max: number, perSecond: number) {
    this.#max = max;
    this.#perSecond = perSecond;
    this.#tokens = max;
  }

  get available(): number {
    const now = performance.now();
    this.#tokens = Math.min(this.#max, this.#tokens + ((now - this.#at) / 1000) * this.#perSecond);
    this.#at = now;
    return this.#tokens;
  }

  /** @returns whether the amount was within the limit */
  take(amount = 1): boolean {
    this.#tokens = this.available - amount;
    return this.#tokens >= 0;
  }
}

/** Addresses beyond this many are forgotten, the oldest first. The total limit still applies to them. */
const MAX_GUESSERS = 10_000;

/** Limits wrong codes per address and in total. One address cannot use up the total. */
export class GuessLimiter {
  readonly #total = new RateLimiter(200, 2);
  readonly #byAddress = new Map<string, RateLimiter>();

  /** While this is false, the right code must be refused too, or the response would reveal it. */
  allows(address: string): boolean {
    return this.#total.available >= 1 && (this.#byAddress.get(address)?.available ?? 1) >= 1;
  }

  countWrong(address: string): void {
    const own = this.#byAddress.get(address) ?? new RateLimiter(10, 0.2);
    this.#byAddress.set(address, own);
    own.take();
    this.#total.take();
    const [oldest = ""] = this.#byAddress.keys();
    if (this.#byAddress.size > MAX_GUESSERS) this.#byAddress.delete(oldest);
  }
}
