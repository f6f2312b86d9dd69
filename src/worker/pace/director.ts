/**
 * The director: how fast virtual time should pass, so that a class can follow who decided what.
 *
 * A beat (a decision, told in a sentence) holds the picture for as long as it takes to read. Between beats it hurries:
 * a wait whose end is known takes some seconds, whatever its length. When nothing is to be expected, time goes as it
 * does outside.
 */

/** What is to be expected; times are virtual microseconds. */
export interface Outlook {
  readonly until: number | undefined;
  readonly unsettled: boolean;
  /** Somebody waits for something (a line of a terminal runs), however long it takes. */
  readonly awaited?: boolean;
}

/** A beat stands at least so long, in wall milliseconds. */
const SHORTEST_BEAT_MS = 2500;
const LONGEST_BEAT_MS = 12_000;
/** A wait whose end is known takes so long. */
const WAIT_MS = 2500;
/**
 * Virtual seconds per wall second while something is under way that ends nobody knows when: at first, how often that
 * doubles (wall ms), and at most.
 */
const UNSETTLED = 5;
const DOUBLES_MS = 400;
const FASTEST = 400;
/** Who has expected something for so many virtual microseconds in vain expects it no more. */
export const PATIENCE = 90e6;
/** After so many waits that led to nothing new (a pod that crashes again and again), time is let be. */
const MOST_WAITS = 4;

export class Director {
  /** So long the beat on the stage has to stand, and so long it has stood, in wall milliseconds. */
  #needs = 0;
  #stood = 0;
  /** Since when nothing has been told. */
  #quietSince = 0;
  #aim = 0;
  #rate = 1;
  /** Wall time that something has been under way without a beat. */
  #expects = 0;
  /** Waits since the last beat. */
  #waits = 0;

  /** Is the picture held? Then virtual time stands still. */
  get holding(): boolean {
    return this.#stood < this.#needs;
  }

  /** Another time, or another cluster: what was expected there is not expected here. */
  reset(now: number): void {
    this.#needs = 0;
    this.#quietSince = now;
    this.#aim = 0;
  }

  /** A beat is on the stage. */
  hold(now: number): void {
    this.#needs = SHORTEST_BEAT_MS;
    this.#stood = 0;
    this.#expects = 0;
    this.#waits = 0;
    this.#quietSince = now;
  }

  /** So long it takes to read the beat on the stage, in wall milliseconds from its beginning; 0: it has been read. */
  linger(ms: number): void {
    if (this.holding) this.#needs = ms === 0 ? 0 : Math.min(LONGEST_BEAT_MS, Math.max(SHORTEST_BEAT_MS, ms));
  }

  /** A user did something: whoever acts has read. */
  action(now: number): void {
    this.#needs = 0;
    this.#quietSince = now;
    this.#expects = 0;
    this.#waits = 0;
  }

  /** Wall time passes. */
  pass(wallMs: number): void {
    if (this.holding) this.#stood += wallMs;
    else this.#expects += wallMs;
  }

  /** Virtual seconds per wall second, for a stretch that begins now. */
  speed(now: number, { until, unsettled, awaited = false }: Outlook): number {
    if (until !== undefined && until > now) {
      if (until !== this.#aim) {
        this.#aim = until;
        this.#waits++;
        this.#rate = Math.max(1, (until - now) / 1000 / WAIT_MS);
      }
      return this.#waits > MOST_WAITS && !awaited ? 1 : this.#rate;
    }
    if (awaited || (unsettled && now - this.#quietSince < PATIENCE))
      return Math.min(FASTEST, UNSETTLED * 2 ** (this.#expects / DOUBLES_MS));
    this.#expects = 0;
    return 1;
  }
}
