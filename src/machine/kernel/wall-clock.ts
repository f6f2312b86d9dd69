import type { Host } from "./host";
import { SECOND, type Micros } from "./time";

/** Smaller offsets do not count as skew, because setting a clock to whole seconds introduces a rounding error. */
const SKEW_TOLERANCE = 2 * SECOND;

/** A machine's wall clock. Records store virtual time, which this class converts to a date for display. */
export class WallClock {
  /** The history of offsets, oldest first. */
  readonly steps: { readonly since: Micros; readonly offset: Micros }[] = [{ since: 0, offset: 0 }];
  readonly #host: Host;
  #hardwareOffset: Micros = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  get now(): Micros {
    return this.at(this.#host.kernel.now);
  }

  /** The clock's reading at a virtual time. */
  readonly at = (instant: Micros): Micros =>
    instant + (this.steps.findLast(({ since }) => since <= instant)?.offset ?? 0);

  /** @param persist also set the hardware clock, which always happens if the new time is correct */
  set(offset: Micros, persist = false): void {
    const host = this.#host;
    const isWrong = Math.abs(offset) >= SKEW_TOLERANCE;
    if (persist || !isWrong) this.#hardwareOffset = offset;
    if (offset === host.clockOffset) return;
    host.clockOffset = offset;
    this.steps.push({ since: host.kernel.now, offset });
    if (host.kind === "master" || host.kind === "worker")
      host.kernel.faults.note("clock-skew", host.name, isWrong);
  }

  /** Restores the time from the hardware clock. */
  boot(): void {
    this.set(this.#hardwareOffset);
  }
}
