import { compareText } from "../../shared/text/compare";
import type { Micros } from "../../machine/kernel/time";
import { SECOND } from "../../machine/kernel/time";

/** A lease: keys attached to it are deleted when it ends. */
export interface Lease {
  readonly id: number;
  readonly ttlSeconds: number;
  readonly keys: Set<string>;
  /** The expiry time on the leader; `Infinity` on other members. */
  expiry: Micros;
}

/** A snapshot of the leases. Expiry times are not replicated. */
export interface LessorImage {
  readonly lastId: number;
  readonly leases: readonly {
    readonly id: number;
    readonly ttlSeconds: number;
    readonly keys: readonly string[];
  }[];
}

/** The expiry check interval and batch size (1000 revocations per second). */
export const EXPIRY_CHECK: Micros = SECOND / 2;
const EXPIRED_AT_ONCE = 500;
/** The minimum TTL: 1.5 election timeouts, rounded up. Models etcd: lease/lessor.go (minLeaseTTL). */
const MIN_TTL_SECONDS = 2;

/**
 * Manages leases. Grants, revocations and attachments are replicated. Only the leader tracks expiry, and proposes
 * revocations. Models etcd: lease/lessor.go.
 */
export class Lessor {
  #leases = new Map<number, Lease>();
  #lastId = 0;
  #primary = false;

  get size(): number {
    return this.#leases.size;
  }

  get(id: number): Lease | undefined {
    return this.#leases.get(id);
  }

  grant(ttlSeconds: number, now: Micros): Lease {
    const ttl = Math.max(ttlSeconds, MIN_TTL_SECONDS);
    const expiry = this.#primary ? now + ttl * SECOND : Infinity;
    const lease: Lease = { id: ++this.#lastId, ttlSeconds: ttl, keys: new Set(), expiry };
    this.#leases.set(lease.id, lease);
    return lease;
  }

  /** Revokes a lease and returns its sorted keys; undefined if it does not exist. */
  revoke(id: number): string[] | undefined {
    const lease = this.#leases.get(id);
    if (lease === undefined) return undefined;
    this.#leases.delete(id);
    return [...lease.keys].sort(compareText);
  }

  /** Moves a key between leases (0 for none). */
  moved(key: string, before: number, after: number): void {
    if (before === after) return;
    this.#leases.get(before)?.keys.delete(key);
    this.#leases.get(after)?.keys.add(key);
  }

  /** Renews a lease. Leader only. */
  renew(id: number, now: Micros): Lease | undefined {
    const lease = this.#leases.get(id);
    if (lease === undefined || !this.#primary || lease.expiry <= now) return undefined;
    lease.expiry = now + lease.ttlSeconds * SECOND;
    return lease;
  }

  /** Called on becoming leader. Resets each lease to its full TTL plus an election timeout. */
  promote(now: Micros, extension: Micros): void {
    this.#primary = true;
    for (const lease of this.#leases.values()) lease.expiry = now + lease.ttlSeconds * SECOND + extension;
  }

  demote(): void {
    this.#primary = false;
    for (const lease of this.#leases.values()) lease.expiry = Infinity;
  }

  /** Returns the expired leases in grant order. */
  expired(now: Micros): number[] {
    const ids: number[] = [];
    for (const lease of this.#leases.values()) {
      if (lease.expiry <= now) ids.push(lease.id);
      if (ids.length === EXPIRED_AT_ONCE) break;
    }
    return ids;
  }

  image(): LessorImage {
    const leases = [...this.#leases.values()].map(({ id, ttlSeconds, keys }) => ({
      id,
      ttlSeconds,
      keys: [...keys],
    }));
    return { lastId: this.#lastId, leases };
  }

  restore(image: LessorImage): void {
    this.#lastId = image.lastId;
    this.#leases = new Map();
    for (const { id, ttlSeconds, keys } of image.leases) {
      this.#leases.set(id, { id, ttlSeconds, keys: new Set(keys), expiry: Infinity });
    }
  }
}
