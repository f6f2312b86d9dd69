/** The part of the kernel that `Pace` uses. */
export interface PacedKernel {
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
const MAX_CLIENT_WAIT_MS = 2000;

/** Advances virtual time at `speed` times wall time. */
export class Pace {
  readonly #kernel: PacedKernel;
  readonly #speed: number;
  readonly #clock: WallClock;
  readonly #onCrash: (error: unknown) => void;
  #cancelTick: (() => void) | undefined;
  #wall = 0;
  #virtual = 0;
  #shouldYield = false;
  #pendingRequests = 0;
  /** Wall time until which a client may still react to its last response. */
  #clientWaitUntil = 0;
  /** Virtual minus wall time, in milliseconds, at which the simulation no longer counts as ahead. */
  #baselineLead = 0;

  /** @param onCrash called once if the simulation throws, after which it must not continue */
  constructor(
    kernel: PacedKernel,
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
    this.#baselineLead = this.#virtual / 1000 - this.#wall;
    this.#next();
  }

  stop(): void {
    this.#cancelTick?.();
    this.#cancelTick = undefined;
  }

  /**
   * Registers a pending request and advances time immediately.
   * @returns a function to call when it completes
   */
  beginRequest(): () => void {
    this.#pendingRequests++;
    if (this.#cancelTick !== undefined) {
      this.#cancelTick();
      this.#next(0);
    }
    let waits = true;
    return () => {
      if (!waits) return;
      waits = false;
      this.#pendingRequests--;
      // Send the response before advancing further.
      this.#shouldYield = true;
    };
  }

  /**
   * Pauses virtual time for up to `ms` so that a client can react, if it is ahead of wall time and no request is
   * pending. Otherwise real clients would miss intermediate states.
   */
  awaitClient(ms: number): void {
    this.#shouldYield = true;
    this.#clientWaitUntil = this.#clock.now() + ms;
  }

  #shouldWait(now: number): boolean {
    const ahead = this.#kernel.now / 1000 - now;
    this.#baselineLead = Math.min(Math.max(this.#baselineLead, ahead - MAX_CLIENT_WAIT_MS), ahead);
    return this.#pendingRequests === 0 && now < this.#clientWaitUntil && ahead > this.#baselineLead;
  }

  #rebase(): void {
    this.#wall = this.#clock.now();
    this.#virtual = this.#kernel.now;
  }

  #next(ms = TICK_MS): void {
    this.#cancelTick = this.#clock.after(ms, () => {
      try {
        this.#advance();
      } catch (error) {
        this.stop();
        this.#onCrash(error);
        return;
      }
      if (this.#cancelTick !== undefined) this.#next();
    });
  }

  #advance(): void {
    const began = this.#clock.now();
    if (this.#shouldWait(began)) {
      this.#rebase();
      return;
    }
    const target = Math.floor(this.#virtual + (began - this.#wall) * 1000 * this.#speed);
    this.#shouldYield = false;
    while (this.#kernel.now < target && !this.#shouldYield) {
      this.#kernel.runUntil(Math.min(target, this.#kernel.now + SLICE_US));
      if (this.#clock.now() - began > BUDGET_MS) break;
    }
    const behind = (target - this.#kernel.now) / (1000 * this.#speed);
    // The lag is negative if other code has advanced the kernel.
    if (behind > MAX_LAG_MS || behind < 0) this.#rebase();
  }
}
