import type { Cluster } from "../../sim/cluster/cluster";
import { MS, type Micros } from "../../sim/kernel/time";
import type { Pace } from "../protocol/protocol";
import { Director, type Outlook } from "../pace/director";

/** Maximum wall time that one frame catches up on, so time does not jump after a stall. */
const MAX_FRAME_MS = 100;
/** Events this soon after a beat belong to it, or are narrated right after it. */
export const MOMENT: Micros = 400 * MS;

/** Captures frames and supplies beats while time advances. */
export interface Audience {
  /** Call frequently; captures a frame if one is due. */
  look(): void;
  /** Captures an event within a beat's window. */
  note(): void;
  /** @returns whether a beat is waiting to be shown */
  listen(): boolean;
  /** Shows the next beat. @returns whether there was one */
  tell(): boolean;
  outlook(): Outlook;
}

/** Maps wall time to virtual time, and advances the cluster accordingly. */
export class Pacer {
  pace: Pace = { mode: "director" };
  playing = false;
  /** The director waits while the page narrates the stations of a round. */
  held = false;
  readonly director = new Director();
  readonly #clock: () => number;
  /** Virtual microseconds owed, fractions included, so that the slowest paces move at all. */
  #debt = 0;
  #speed = 0;
  /** Events up to this time belong to the next beats. */
  #moment: Micros | undefined;

  /** `clock` gives wall time in milliseconds. */
  constructor(clock: () => number) {
    this.#clock = clock;
  }

  /** Virtual seconds per wall second in the last tick; 0 while paused or holding a beat. */
  get speed(): number {
    return this.playing ? this.#speed : 0;
  }

  /** True while the director pauses for a beat to be read. */
  get holding(): boolean {
    return this.playing && this.pace.mode === "director" && (this.held || this.director.holding);
  }

  /** Call after the cluster was replaced or advanced by other means. */
  reset(cluster: Cluster): void {
    this.#debt = 0;
    this.#moment = undefined;
    this.director.reset(cluster.kernel.now);
  }

  /** Runs the cluster for `wallMs` of wall time, using at most `budgetMs` of it for work. */
  advance(cluster: Cluster, wallMs: number, budgetMs: number, audience: Audience): void {
    if (!this.playing) return;
    const frame = Math.min(wallMs, MAX_FRAME_MS);
    const deadline = this.#clock() + budgetMs;
    switch (this.pace.mode) {
      case "max":
        this.#race(cluster, frame, deadline, audience);
        return;
      case "speed":
        this.#speed = this.pace.speed;
        this.#run(cluster, this.#due(cluster, frame), deadline, audience);
        return;
      case "director":
        this.#direct(cluster, frame, deadline, audience);
    }
  }

  #race({ kernel }: Cluster, frame: number, deadline: number, audience: Audience): void {
    const before = kernel.now;
    while (this.#clock() < deadline) {
      kernel.runUntil(kernel.now + 20_000);
      audience.look();
    }
    this.#speed = (kernel.now - before) / 1000 / Math.max(1, frame);
  }

  #direct(cluster: Cluster, frame: number, deadline: number, audience: Audience): void {
    const { director } = this;
    const { kernel } = cluster;
    if (!this.held || director.holding) director.pass(frame);
    if (this.held) this.#speed = 0;
    if (this.holding) return;
    if (this.#moment === undefined) {
      if (audience.tell()) {
        this.#hold(kernel.now);
        return;
      }
      this.#speed = director.speed(kernel.now, audience.outlook());
      if (!this.#run(cluster, this.#due(cluster, frame), deadline, audience, "beat")) return;
      this.#moment = kernel.now + MOMENT;
      audience.note();
    }
    // Finish and narrate the beat's whole window before moving on, however slow the machine is.
    this.#run(cluster, this.#moment, deadline, audience, "moment");
    if (kernel.now < this.#moment) return;
    this.#moment = undefined;
    if (audience.tell()) this.#hold(kernel.now);
  }

  #hold(now: Micros): void {
    this.director.hold(now);
    this.#debt = 0;
    this.#speed = 0;
  }

  /** The virtual time to reach in this frame. */
  #due({ kernel }: Cluster, frame: number): Micros {
    this.#debt += this.#speed * frame * 1000;
    const whole = Math.floor(this.#debt);
    this.#debt -= whole;
    return kernel.now + whole;
  }

  /**
   * Runs to `until` or the wall `deadline`. With "beat", stops at the next beat; with "moment", captures every new
   * fact.
   * @returns whether it stopped at a beat
   */
  #run(
    { kernel }: Cluster,
    until: Micros,
    deadline: number,
    audience: Audience,
    watch?: "beat" | "moment",
  ): boolean {
    let steps = 0;
    for (;;) {
      const next = kernel.nextTime();
      if (next === undefined || next > until) break;
      const { lastFact } = kernel.trace;
      kernel.step();
      if (watch !== undefined && kernel.trace.lastFact !== lastFact) {
        if (watch === "moment") audience.note();
        else if (audience.listen()) return true;
      }
      // Checks are expensive, so skip most steps, but not too many: one event can take milliseconds.
      if ((++steps & 7) !== 0) continue;
      if ((steps & 63) === 0) audience.look();
      if (this.#clock() > deadline) return false;
    }
    kernel.runUntil(until);
    return false;
  }
}
