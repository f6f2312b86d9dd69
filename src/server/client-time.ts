import { formatTime, parseTime } from "../sim/api/notation/time";
import { Pages } from "./pages";
import { ToldCredentials } from "./told-credentials";

const SECOND_US = 1_000_000;
/** Virtual time 0, in Unix milliseconds. */
const EPOCH_MS = Date.parse(formatTime(0));
const TIME = /^(\d{4}-\d\d-\d\d[Tt]\d\d:\d\d:\d\d)(\.\d+)?([Zz]|[-+]\d\d:\d\d)$/;
const NEVER = "0001-01-01T00:00:00";
/** How long the offset stays fixed for a client and object after a read. */
const HELD_MS = 10_000;
const MOST_HELD = 1000;
/** Maximum shifted timestamps whose originals are remembered. */
const MOST_TOLD = 50_000;

interface Held {
  readonly offset: number;
  readonly until: number;
}

/**
 * Converts timestamps between cluster and client time. The cluster's clock starts in 2026 and runs at its own speed,
 * but kubectl computes ages from the local clock. Response timestamps are shifted so that both agree on now, and
 * request timestamps are shifted back.
 */
export class ClientTime {
  readonly pages: Pages;
  readonly credentials = new ToldCredentials();
  readonly #wallMs: () => number;
  #offset: number | undefined;
  readonly #held = new Map<string, Held>();
  /** Cluster timestamps, by object UID and shifted timestamp. */
  readonly #told = new Map<string, string>();

  /** @param wallMs this machine's clock */
  constructor(wallMs: () => number = Date.now) {
    this.#wallMs = wallMs;
    this.pages = new Pages(wallMs);
  }

  /**
   * Whole seconds by which the client's clock is ahead of `clusterUs`. Unchanged while accurate to a second, so
   * timestamps are stable across responses.
   */
  offsetAt(clusterUs: number): number {
    const wall = Math.floor((this.#wallMs() - EPOCH_MS) / 1000);
    const ahead = wall - Math.floor(clusterUs / SECOND_US);
    if (this.#offset === undefined || Math.abs(ahead - this.#offset) > 1) this.#offset = ahead;
    return this.#offset;
  }

  /**
   * The offset for a response; `key` identifies client and object. A read pins the offset for a while at any cluster
   * speed, since the client may compare responses (`kubectl diff`) or send timestamps back.
   */
  offsetOfAnswer(key: string, isRead: boolean, clusterUs: number): number {
    if (!isRead) return this.#heldFor(key) ?? this.offsetAt(clusterUs);
    const offset = this.offsetAt(clusterUs);
    this.#held.delete(key);
    this.#held.set(key, { offset, until: this.#wallMs() + HELD_MS });
    const [oldest = ""] = this.#held.keys();
    if (this.#held.size > MOST_HELD) this.#held.delete(oldest);
    return offset;
  }

  /** The offset for a request: the one last used in responses, if any. */
  offsetOfRequest(key: string, clusterUs: number): number {
    return this.#heldFor(key) ?? this.#offset ?? this.offsetAt(clusterUs);
  }

  /** @param uid UID of the object that contains the timestamp */
  toClient(time: string, offset: number, uid = ""): string {
    const told = moved(time, offset);
    if (uid === "" || told === time) return told;
    const key = `${uid} ${told}`;
    this.#told.delete(key);
    this.#told.set(key, time);
    if (this.#told.size > MOST_TOLD) this.#told.delete(this.#told.keys().next().value ?? "");
    return told;
  }

  /** A timestamp previously sent for this object maps back to its original, however much later. */
  toCluster(time: string, offset: number, uid = ""): string {
    return this.#told.get(`${uid} ${time}`) ?? moved(time, -offset);
  }

  #heldFor(key: string): number | undefined {
    const held = this.#held.get(key);
    return held !== undefined && held.until > this.#wallMs() ? held.offset : undefined;
  }
}

/** Shifts a timestamp by `seconds`. Other strings are returned unchanged. */
function moved(time: string, seconds: number): string {
  const [, whole = "", fraction = "", zone = ""] = TIME.exec(time) ?? [];
  const us = parseTime(whole + zone) + seconds * SECOND_US;
  // No cluster clock produces such values.
  if (!Number.isSafeInteger(us) || whole === NEVER) return time;
  return `${formatTime(us).slice(0, -1)}${fraction}Z`;
}
