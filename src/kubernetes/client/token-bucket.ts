import { assert } from "../../shared/assert";
import { SECOND, type Micros } from "../../machine/kernel/time";

/**
 * A token bucket that refills at `qps` and holds at most `burst` tokens (golang.org/x/time/rate). Its state is a
 * single timestamp, so it costs nothing while idle.
 */
export class TokenBucket {
  readonly #interval: Micros;
  readonly #tolerance: Micros;
  #next: Micros = -Infinity;

  constructor(qps: number, burst: number) {
    assert(qps > 0 && burst >= 1, "a bucket gives tokens");
    this.#interval = Math.round(SECOND / qps);
    this.#tolerance = (burst - 1) * this.#interval;
  }

  /** Reserves a token, and returns the delay until it is available. */
  reserve(now: Micros): Micros {
    const at = Math.max(this.#next, now);
    this.#next = at + this.#interval;
    return Math.max(0, at - this.#tolerance - now);
  }

  /** Takes a token if there is one right now. */
  tryTake(now: Micros): boolean {
    const at = Math.max(this.#next, now);
    if (at - this.#tolerance > now) return false;
    this.#next = at + this.#interval;
    return true;
  }
}
