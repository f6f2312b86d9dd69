/**
 * Limits Event writes: counts duplicates, combines similar Events and rate-limits the rest (client-go
 * `tools/record/events_cache.go`).
 */
import { MINUTE, type Micros } from "../kernel/time";
import { TokenBucket } from "./token-bucket";

const CACHE_SIZE = 4096;
/** Similar Events are combined from this many distinct messages within the interval. */
const MAX_SIMILAR = 10;
const SIMILAR_INTERVAL: Micros = 10 * MINUTE;
const SPAM_BURST = 25;
const SPAM_QPS = 1 / 300;
/** After this time the bucket has refilled and the Event has expired from etcd, so the cache entry is useless. */
const KEPT: Micros = 125 * MINUTE;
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
  /** Undefined for combined Events. */
  readonly message: string | undefined;
  written: EventRecord | undefined;
  used: Micros;
}

/** The write to make: a new Event, or a count update of `previous`. */
export interface Correlated {
  readonly key: EventKey;
  readonly message: string;
  readonly previous: EventRecord | undefined;
}

/** An object's Events with the same type and reason. The rate limit keeps `keys` short. */
interface Similar {
  readonly type: string;
  readonly reason: string;
  messages: readonly string[];
  keys: readonly EventKey[];
  last: Micros;
}

/** The Events from one source about one object. */
interface Said {
  readonly bucket: TokenBucket;
  similar: readonly Similar[];
  used: Micros;
}

export class EventCorrelator {
  /** Ordered from least to most recently used. */
  readonly #said = new Map<string, Said>();

  /** Returns the write to make for an Event, or undefined to drop it. */
  correlate(event: EventContent, now: Micros): Correlated | undefined {
    const said = this.#of(`${event.source}|${event.object}`, now);
    const similar = similarTo(event, said, now);
    const combined = tooManyAlike(similar, event.message, now);
    if (!said.bucket.tryTake(now)) return undefined;
    const key = keyOf(similar, combined ? undefined : event.message, now);
    return {
      key,
      message: combined ? COMBINED_PREFIX + event.message : event.message,
      previous: key.written,
    };
  }

  wrote(key: EventKey, record: EventRecord): void {
    key.written = record;
  }

  #of(about: string, now: Micros): Said {
    let said = this.#said.get(about);
    if (said === undefined) this.#makeRoom(now);
    else this.#said.delete(about);
    said ??= { bucket: new TokenBucket(SPAM_QPS, SPAM_BURST), similar: [], used: now };
    said.used = now;
    this.#said.set(about, said);
    return said;
  }

  /** Evicts expired entries, and the least recently used ones if the cache is full. */
  #makeRoom(now: Micros): void {
    for (const [oldest, { used }] of this.#said) {
      if (this.#said.size < CACHE_SIZE && now - used <= KEPT) return;
      this.#said.delete(oldest);
    }
  }
}

function similarTo({ type, reason }: EventContent, said: Said, now: Micros): Similar {
  const known = said.similar.find((similar) => similar.reason === reason && similar.type === type);
  if (known !== undefined) return known;
  const made: Similar = { type, reason, messages: [], keys: [], last: now };
  said.similar = said.similar.concat(made);
  return made;
}

function tooManyAlike(similar: Similar, message: string, now: Micros): boolean {
  const recent = now - similar.last > SIMILAR_INTERVAL ? [] : similar.messages;
  const messages = recent.includes(message) ? recent : recent.concat(message);
  const tooMany = messages.length >= MAX_SIMILAR;
  similar.last = now;
  // Drop the oldest message, so the list stays just below the threshold.
  similar.messages = tooMany ? messages.slice(1) : messages;
  return tooMany;
}

function keyOf(similar: Similar, message: string | undefined, now: Micros): EventKey {
  const kept = similar.keys.filter(({ used }) => now - used <= KEPT);
  const known = kept.find((key) => key.message === message);
  const key = known ?? { message, written: undefined, used: now };
  key.used = now;
  if (known === undefined) similar.keys = kept.concat(key);
  return key;
}
