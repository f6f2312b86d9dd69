/**
 * Limits Event writes: counts duplicates, combines similar Events and rate-limits the rest (client-go
 * `tools/record/events_cache.go`).
 */
import { MINUTE, type Micros } from "../../machine/kernel/time";
import { TokenBucket } from "./token-bucket";

const CACHE_SIZE = 4096;
/** Similar Events are combined from this many distinct messages within the interval. */
const MAX_SIMILAR = 10;
const SIMILAR_INTERVAL: Micros = 10 * MINUTE;
const SPAM_BURST = 25;
const SPAM_QPS = 1 / 300;
/** After this time the bucket has refilled and the Event has expired from etcd, so the cache entry is useless. */
const ENTRY_TTL: Micros = 125 * MINUTE;
export const COMBINED_PREFIX = "(combined from similar events): ";

/** An Event to correlate. `source` identifies the component and host. */
export interface EventContent {
  readonly source: string;
  /** Identity of the involved object. */
  readonly object: string;
  readonly type: string;
  readonly reason: string;
  readonly message: string;
}

/** A previously written Event. A duplicate becomes a PATCH of it. */
export interface EventRecord {
  readonly name: string;
  readonly count: number;
  readonly firstTimestamp: string;
}

/** A group of Events that count as one: those with the same message, or combined similar ones. */
export interface EventKey {
  /** The group's message; undefined for combined Events. */
  readonly message: string | undefined;
  written: EventRecord | undefined;
  used: Micros;
}

/** The write to make: a new Event, or a count update of `previous`. */
export interface CorrelationResult {
  readonly key: EventKey;
  readonly message: string;
  readonly previous: EventRecord | undefined;
}

/** An object's Events with the same type and reason. The rate limit keeps `keys` short. */
interface SimilarEvents {
  readonly type: string;
  readonly reason: string;
  messages: readonly string[];
  keys: readonly EventKey[];
  last: Micros;
}

/** The Events from one source about one object. */
interface ObjectEvents {
  readonly bucket: TokenBucket;
  similar: readonly SimilarEvents[];
  used: Micros;
}

export class EventCorrelator {
  /** Events by source and object, ordered from least to most recently used. */
  readonly #cache = new Map<string, ObjectEvents>();

  /** Returns the write to make for an Event, or undefined to drop it. */
  correlate(event: EventContent, now: Micros): CorrelationResult | undefined {
    const entry = this.#entryFor(`${event.source}|${event.object}`, now);
    const similar = similarTo(event, entry, now);
    const combined = shouldCombine(similar, event.message, now);
    if (!entry.bucket.tryTake(now)) return undefined;
    const key = keyOf(similar, combined ? undefined : event.message, now);
    return {
      key,
      message: combined ? COMBINED_PREFIX + event.message : event.message,
      previous: key.written,
    };
  }

  recordWrite(key: EventKey, record: EventRecord): void {
    key.written = record;
  }

  #entryFor(about: string, now: Micros): ObjectEvents {
    let entry = this.#cache.get(about);
    if (entry === undefined) this.#evict(now);
    else this.#cache.delete(about);
    entry ??= { bucket: new TokenBucket(SPAM_QPS, SPAM_BURST), similar: [], used: now };
    entry.used = now;
    this.#cache.set(about, entry);
    return entry;
  }

  /** Evicts expired entries, and the least recently used ones if the cache is full. */
  #evict(now: Micros): void {
    for (const [oldest, { used }] of this.#cache) {
      if (this.#cache.size < CACHE_SIZE && now - used <= ENTRY_TTL) return;
      this.#cache.delete(oldest);
    }
  }
}

function similarTo({ type, reason }: EventContent, entry: ObjectEvents, now: Micros): SimilarEvents {
  const known = entry.similar.find((similar) => similar.reason === reason && similar.type === type);
  if (known !== undefined) return known;
  const created: SimilarEvents = { type, reason, messages: [], keys: [], last: now };
  entry.similar = entry.similar.concat(created);
  return created;
}

function shouldCombine(similar: SimilarEvents, message: string, now: Micros): boolean {
  const recent = now - similar.last > SIMILAR_INTERVAL ? [] : similar.messages;
  const messages = recent.includes(message) ? recent : recent.concat(message);
  const tooMany = messages.length >= MAX_SIMILAR;
  similar.last = now;
  // Drop the oldest message, so the list stays just below the threshold.
  similar.messages = tooMany ? messages.slice(1) : messages;
  return tooMany;
}

function keyOf(similar: SimilarEvents, message: string | undefined, now: Micros): EventKey {
  const kept = similar.keys.filter(({ used }) => now - used <= ENTRY_TTL);
  const known = kept.find((key) => key.message === message);
  const key = known ?? { message, written: undefined, used: now };
  key.used = now;
  if (known === undefined) similar.keys = kept.concat(key);
  return key;
}
