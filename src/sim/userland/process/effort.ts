import type { Kernel } from "../../kernel/kernel";
import { MS, type Micros } from "../../kernel/time";

/** Terminates a program that exceeds a time or size limit, with this message. */
export class LimitExceededError extends Error {}

/** A step is roughly the work of examining one character. */
const STEPS_PER_MS = 50_000;
/** After so many stints without a rest each takes twice as long, up to 256 ms: what never ends must cost little. */
const TIRING = 100;
const SLOWEST = 8;
/** A rest is so long at least, beside twice the time of a stint. */
const REST = 10 * MS;

/**
 * What is done at one instant. Once it is much, time passes: so long work is parted, and in between the clock goes on
 * and signals come through. Ordinary lines never do so much.
 */
export class Effort {
  readonly #kernel: Kernel;
  #at: Micros = 0;
  #done = 0;
  /** Stints since the last rest, and from when on a pause would be one. */
  #stints = 0;
  #rested: Micros = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Notes steps that have been done, or are about to be. @returns the time to be slept now, mostly 0 */
  note(steps: number): Micros {
    const { now } = this.#kernel;
    if (now !== this.#at) {
      this.#at = now;
      this.#done = 0;
    }
    this.#done += steps;
    if (this.#done < STEPS_PER_MS) return 0;
    const stints = Math.floor(this.#done / STEPS_PER_MS);
    this.#done = 0;
    if (now > this.#rested) this.#stints = 0;
    const pace = MS << Math.min(SLOWEST, Math.floor(this.#stints / TIRING));
    this.#stints += stints;
    this.#rested = now + (stints + 2) * pace + REST;
    return stints * pace;
  }
}
