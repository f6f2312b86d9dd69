import type { Wait } from "../../../scene/model/timers";
import type { Micros } from "../../../machine/kernel/time";
import type { LeaderPosition } from "../protocol/protocol";

/** The leader's countdown, on a device that replays its run a little later. */
export class LedCountdown {
  #wait: Wait | undefined;
  /** The leader's time at which the wait was over. */
  #until: Micros = 0;

  onPosition({ wait, time }: LeaderPosition): void {
    this.#wait = wait ?? this.#wait;
    this.#until = wait?.end ?? Math.min(this.#until, time);
  }

  at(now: Micros): Wait | undefined {
    return now < this.#until ? this.#wait : undefined;
  }
}
