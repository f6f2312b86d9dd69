/**
 * Keeps a storm of Events from becoming a storm of writes: what repeats is counted, what is alike is
 * combined, what is too much is dropped (client-go `tools/record/events_cache.go`).
 */
import { MINUTE, type Micros } from "../kernel/time";
import { TokenBucket } from "./token-bucket";

const CACHE_SIZE = 4096;
/** This many different messages of one kind within the interval, and they are combined. */
const MAX_SIMILAR = 10;
const SIMILAR_INTERVAL: Micros = 10 * MINUTE;
const SPAM_BURST = 25;
const SPAM_QPS = 1 / 300;
/** After so long a bucket is full again and an Event is gone from etcd: what is known of an object is of no use. */
const KEPT: Micros = 125 * MINUTE;
export const COMBINED_PREFIX = "(combined from similar events): ";

/** What there is to say about an object. `source` tells component and host apart. */
export interface EventContent {
  readonly source: string;
  /** Identity of the involved object. */
  readonly object: string;
  readonly type: string;
  readonly reason: string;
  readonly message: string;
}

/** An Event that was written before, so that the next one like it becomes a PATCH. */
export interface EventRecord {
  readonly name: string;
  readonly count: number;
  readonly firstTimestamp: string;
}

/** Events that count as one: those with the same message, or all of one kind that are combined. */
export interface EventKey {
  /** Undefined: they are combined. */
  readonly message: string | undefined;
  written: EventRecord | undefined;
  used: Micros;
}

/** What is to be written: a new Event, or a count for one that exists. */
export interface Correlated {
  readonly key: EventKey;
  readonly message: string;
  readonly previous: EventRecord | undefined;
}

/** What was said of an object for one reason. Few keys get past its bucket. */
interface Similar {
  readonly type: string;
  readonly reason: string;
  messages: readonly string[];
  keys: readonly EventKey[];
  last: Micros;
}

/** What one source has said of one object. */
interface Said {
  readonly bucket: TokenBucket;
  similar: readonly Similar[];
  used: Micros;
}

export class EventCorrelator {
  /** The least recently used first. */
  readonly #said = new Map<string, Said>();

  /** What to write for an Event; undefined: drop it. */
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

  /** An Event was written. */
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

  /** Forgets what has been useless for long, and the least recently used when there are too many. */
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
  // Room for the next one, so that they stay at the brink.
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
