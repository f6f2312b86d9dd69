/**
 * Tracks the creations and deletions that a controller requested but has not yet observed. Until then its cache is
 * stale, and another sync would create or delete too much (`pkg/controller/controller_utils.go`).
 */
import { MINUTE, type Micros } from "../../machine/kernel/time";

export const EXPECTATIONS_TIMEOUT: Micros = 5 * MINUTE;

interface Expectation {
  creations: number;
  /** Keys of the objects whose deletion has not been seen. */
  readonly deletions: Set<string>;
  readonly since: Micros;
}

export class Expectations {
  readonly #byKey = new Map<string, Expectation>();

  /** True if a key's expectations have been met or have expired. */
  satisfied(key: string, now: Micros): boolean {
    const e = this.#byKey.get(key);
    if (e === undefined) return true;
    return (e.creations <= 0 && e.deletions.size === 0) || now - e.since > EXPECTATIONS_TIMEOUT;
  }

  /** Replaces a key's expectations with a number of creations and a set of deletions. */
  expect(key: string, creations: number, deletions: Iterable<string>, now: Micros): void {
    this.#byKey.set(key, { creations, deletions: new Set(deletions), since: now });
  }

  /** Records that one creation was observed or failed. */
  creationObserved(key: string): void {
    const e = this.#byKey.get(key);
    if (e !== undefined && e.creations > 0) e.creations--;
  }

  /** Records that `count` creations will not be attempted. */
  lowerCreations(key: string, count: number): void {
    const e = this.#byKey.get(key);
    if (e !== undefined) e.creations = Math.max(0, e.creations - count);
  }

  /** Records that a deletion was observed (a deletionTimestamp is enough) or failed. */
  deletionObserved(key: string, object: string): void {
    this.#byKey.get(key)?.deletions.delete(object);
  }

  delete(key: string): void {
    this.#byKey.delete(key);
  }

  /** Returns a key's outstanding counts, for views. */
  pending(key: string): { readonly creations: number; readonly deletions: number } {
    const e = this.#byKey.get(key);
    return { creations: e?.creations ?? 0, deletions: e?.deletions.size ?? 0 };
  }
}
