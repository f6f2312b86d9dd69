import type { Micros } from "../../machine/kernel/time";

interface Entry {
  backoff: Micros;
  lastUpdate: Micros;
}

/** Per-key exponential backoff that resets after twice the maximum delay (client-go `util/flowcontrol/backoff.go`). */
export class ItemBackoff {
  readonly #initial: Micros;
  readonly #max: Micros;
  readonly #entries = new Map<string, Entry>();

  constructor(initial: Micros, max: Micros) {
    this.#initial = initial;
    this.#max = max;
  }

  /** Returns a key's current delay, or 0. */
  get(key: string): Micros {
    return this.#entries.get(key)?.backoff ?? 0;
  }

  /** Increases a key's delay. `event` is the time of the triggering event. */
  next(key: string, event: Micros, now: Micros): void {
    const entry = this.#entries.get(key);
    if (entry === undefined || this.#expired(entry, event)) {
      this.#entries.set(key, { backoff: this.#initial, lastUpdate: now });
      return;
    }
    entry.backoff = Math.min(entry.backoff * 2, this.#max);
    entry.lastUpdate = now;
  }

  /** Returns the end of a key's backoff counted from `event`, or undefined if it is not backing off. */
  waitsUntil(key: string, event: Micros, now: Micros): Micros | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined || this.#expired(entry, event)) return undefined;
    const until = event + entry.backoff;
    return now < until ? until : undefined;
  }

  /** Like `waitsUntil`, counted from the key's last update. */
  waitsUntilUpdate(key: string, now: Micros): Micros | undefined {
    const entry = this.#entries.get(key);
    return entry === undefined ? undefined : this.waitsUntil(key, entry.lastUpdate, now);
  }

  /** Drops all keys with a prefix, such as those of a deleted object. */
  forget(prefix: string): void {
    for (const key of this.#entries.keys()) if (key.startsWith(prefix)) this.#entries.delete(key);
  }

  #expired(entry: Entry, event: Micros): boolean {
    return event - entry.lastUpdate > 2 * this.#max;
  }
}
