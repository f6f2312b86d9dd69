import type { Micros } from "../../../machine/kernel/time";

/** Suspends playback at a time or at the next scene change, so that the page can stop there at any speed. */
export class Breakpoint {
  time: Micros = Infinity;
  /** Lets the page distinguish a new hit from a repeated report. */
  serial = 0;
  #changes = 0;

  /** `changes` is the recorder's count of scene changes. */
  set(time: Micros | null, changes: number): void {
    this.time = time ?? Infinity;
    this.#changes = changes;
    this.serial++;
  }

  isHit(now: Micros, changes: number): boolean {
    return this.time !== Infinity && (now >= this.time || changes !== this.#changes);
  }
}
