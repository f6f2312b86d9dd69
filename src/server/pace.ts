/** The part of the kernel that `Pace` uses. */
export interface Clockwork {
  readonly now: number;
  runUntil(until: number): void;
}

/** Real time, replaceable in tests. Milliseconds. */
export interface WallClock {
  now(): number;
  /** Calls back once after `ms`, or after pending I/O if that is 0. Returns a cancel function. */
  after(ms: number, call: () => void): () => void;
}

const SYSTEM_CLOCK: WallClock = {
  now: () => performance.now(),
  after(ms, call) {
    if (ms === 0) {
      const turn = setImmediate(call);
      return () => clearImmediate(turn);
    }
    const timer = setTimeout(call, ms);
    return () => clearTimeout(timer);
  },
};

const TICK_MS = 4;
/** Maximum time that the event loop is blocked, so that requests are still served. */
const BUDGET_MS = 20;
/** Virtual time between budget checks. */
const SLICE_US = 1000;
/** Lag beyond this is dropped, so a slow simulation does not try to catch up forever. */
const MAX_LAG_MS = 250;
/** Repeated client waits delay time by at most this much. After that they only slow it to wall speed. */
const PATIENCE_MS = 2000;

/** Advances virtual time at `speed` times wall time. */
export class Pace {
  readonly #kernel: Clockwork;
  readonly #speed: number;
  readonly #clock: WallClock;
  readonly #onCrash: (error: unknown) => void;
  #callOff: (() => void) | undefined;
  #wall = 0;
  #virtual = 0;
  #resting = false;
  #asked = 0;
  /** Wall time until which a client may still react to its last response. */
  #thinksUntil = 0;
  /** Virtual minus wall time, in milliseconds, at which the simulation no longer counts as ahead. */
  #even = 0;

  /** @param onCrash called once if the simulation throws, after which it must not continue */
  constructor(
    kernel: Clockwork,
    speed: number,
    onCrash: (error: unknown) => void,
    clock: WallClock = SYSTEM_CLOCK,
  ) {
    this.#kernel = kernel;
    this.#speed = speed;
    this.#onCrash = onCrash;
    this.#clock = clock;
  }

  start(): void {
    this.#rebase();
    this.#even = this.#virtual / 1000 - this.#wall;
    this.#next();
  }

  stop(): void {
    this.#callOff?.();
    this.#callOff = undefined;
  }

  /**
   * Registers a pending request and advances time immediately.
   * @returns a function to call when it completes
   */
  ask(): () => void {
    this.#asked++;
    if (this.#callOff !== undefined) {
      this.#callOff();
      this.#next(0);
    }
    let waits = true;
    return () => {
      if (!waits) return;
      waits = false;
      this.#asked--;
      // Send the response before advancing further.
      this.#resting = true;
    };
  }

  /**
   * Pauses virtual time for up to `ms` so that a client can react, if it is ahead of wall time and no request is
   * pending. Otherwise real clients would miss intermediate states.
   */
  awaitClient(ms: number): void {
    this.#resting = true;
    this.#thinksUntil = this.#clock.now() + ms;
  }

  #waits(now: number): boolean {
    const ahead = this.#kernel.now / 1000 - now;
    this.#even = Math.min(Math.max(this.#even, ahead - PATIENCE_MS), ahead);
    return this.#asked === 0 && now < this.#thinksUntil && ahead > this.#even;
  }

  #rebase(): void {
    this.#wall = this.#clock.now();
    this.#virtual = this.#kernel.now;
  }

  #next(ms = TICK_MS): void {
    this.#callOff = this.#clock.after(ms, () => {
      try {
        this.#advance();
      } catch (error) {
        this.stop();
        this.#onCrash(error);
        return;
      }
      if (this.#callOff !== undefined) this.#next();
    });
  }

  #advance(): void {
    const began = this.#clock.now();
    if (this.#waits(began)) {
      this.#rebase();
      return;
    }
    const target = Math.floor(this.#virtual + (began - this.#wall) * 1000 * this.#speed);
    this.#resting = false;
    while (this.#kernel.now < target && !this.#resting) {
      this.#kernel.runUntil(Math.min(target, this.#kernel.now + SLICE_US));
      if (this.#clock.now() - began > BUDGET_MS) break;
    }
    const behind = (target - this.#kernel.now) / (1000 * this.#speed);
    if (behind > MAX_LAG_MS) this.#rebase();
  }
}
