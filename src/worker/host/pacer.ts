import type { Cluster } from "../../sim/cluster/cluster";
import { MS, type Micros } from "../../sim/kernel/time";
import type { Pace } from "../protocol/protocol";
import { Director, type Outlook } from "../pace/director";

/** Longest stretch of wall time that one frame makes up for: after a stall time does not leap. */
const MAX_FRAME_MS = 100;
/** What happens within this time of a beat belongs to it, or is told right after it. */
export const MOMENT: Micros = 400 * MS;

/** Who looks on while time passes, and tells the class what it sees. */
export interface Audience {
  /** To be called often: takes a picture if one is due. */
  look(): void;
  /** Something happened that belongs to a moment that will be told: takes a picture of it. */
  note(): void;
  /** @returns whether there is a beat that nobody has been told yet */
  listen(): boolean;
  /** Tells the next one. @returns whether there was one */
  tell(): boolean;
  outlook(): Outlook;
}

/** Joins wall time and virtual time: how far the cluster runs for a stretch of wall time. */
export class Pacer {
  pace: Pace = { mode: "director" };
  playing = false;
  /** The page tells the stations of a round: the director waits for it. */
  held = false;
  readonly director = new Director();
  readonly #clock: () => number;
  /** Virtual microseconds owed, fractions included, so that the slowest paces move at all. */
  #debt = 0;
  #speed = 0;
  /** All until then belongs to the beats that are told next. */
  #moment: Micros | undefined;

  /** `clock` gives wall time in milliseconds. */
  constructor(clock: () => number) {
    this.#clock = clock;
  }

  /** Virtual seconds per wall second of the last stretch; 0 while paused, or while a beat is read. */
  get speed(): number {
    return this.playing ? this.#speed : 0;
  }

  /** Does the director hold the picture while a beat is read? */
  get holding(): boolean {
    return this.playing && this.pace.mode === "director" && (this.held || this.director.holding);
  }

  /** Forgets what was owed and seen: the cluster was replaced or moved by other means. */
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
    // All that belongs to the moment is told before time goes on, however long a slow machine takes for it.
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

  /** How far virtual time should come in this stretch. */
  #due({ kernel }: Cluster, frame: number): Micros {
    this.#debt += this.#speed * frame * 1000;
    const whole = Math.floor(this.#debt);
    this.#debt -= whole;
    return kernel.now + whole;
  }

  /**
   * Runs until a time, at most to `deadline`; or to the next beat (@returns whether there is one); or with a picture of
   * whatever happens.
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
      // Looking is dear: only now and then. A program may have done some milliseconds of work in one event.
      if ((++steps & 7) !== 0) continue;
      if ((steps & 63) === 0) audience.look();
      if (this.#clock() > deadline) return false;
    }
    kernel.runUntil(until);
    return false;
  }
}
