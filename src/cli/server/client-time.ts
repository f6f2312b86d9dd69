import { formatTime, parseTime } from "../../shared/time/time";
import { ContinueTokens } from "./continue-tokens";
import { CredentialTranslator } from "./credential-translator";

const SECOND_US = 1_000_000;
/** Virtual time 0, in Unix milliseconds. */
const EPOCH_MS = Date.parse(formatTime(0));
const TIME = /^(\d{4}-\d\d-\d\d[Tt]\d\d:\d\d:\d\d)(\.\d+)?([Zz]|[-+]\d\d:\d\d)$/;
const GO_ZERO_TIME = "0001-01-01T00:00:00";
/** How long the offset stays fixed for a client and object after a read. */
const PIN_MS = 10_000;
const MAX_PINNED = 1000;
/** Maximum shifted timestamps whose originals are remembered. */
const MAX_ORIGINALS = 50_000;

interface PinnedOffset {
  readonly offset: number;
  readonly until: number;
}

/**
 * Converts timestamps between cluster and client time. The cluster's clock starts in 2026 and runs at its own speed,
 * but kubectl computes ages from the local clock. Response timestamps are shifted so that both agree on now, and
 * request timestamps are shifted back.
 */
export class ClientTime {
  readonly pages: ContinueTokens;
  readonly credentials = new CredentialTranslator();
  readonly #wallMs: () => number;
  #offset: number | undefined;
  readonly #pinned = new Map<string, PinnedOffset>();
  /** Cluster timestamps, by object UID and shifted timestamp. */
  readonly #originals = new Map<string, string>();

  /** @param wallMs this machine's clock */
  constructor(wallMs: () => number = Date.now) {
    this.#wallMs = wallMs;
    this.pages = new ContinueTokens(wallMs);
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
  offsetOfResponse(key: string, isRead: boolean, clusterUs: number): number {
    if (!isRead) return this.#pinnedFor(key) ?? this.offsetAt(clusterUs);
    const offset = this.offsetAt(clusterUs);
    this.#pinned.delete(key);
    this.#pinned.set(key, { offset, until: this.#wallMs() + PIN_MS });
    const [oldest = ""] = this.#pinned.keys();
    if (this.#pinned.size > MAX_PINNED) this.#pinned.delete(oldest);
    return offset;
  }

  /** The offset for a request: the one last used in responses, if any. */
  offsetOfRequest(key: string, clusterUs: number): number {
    return this.#pinnedFor(key) ?? this.#offset ?? this.offsetAt(clusterUs);
  }

  /** @param uid UID of the object that contains the timestamp */
  toClient(time: string, offset: number, uid = ""): string {
    const shifted = shiftTime(time, offset);
    if (uid === "" || shifted === time) return shifted;
    const key = `${uid} ${shifted}`;
    this.#originals.delete(key);
    this.#originals.set(key, time);
    if (this.#originals.size > MAX_ORIGINALS)
      this.#originals.delete(this.#originals.keys().next().value ?? "");
    return shifted;
  }

  /** A timestamp previously sent for this object maps back to its original, however much later. */
  toCluster(time: string, offset: number, uid = ""): string {
    return this.#originals.get(`${uid} ${time}`) ?? shiftTime(time, -offset);
  }

  #pinnedFor(key: string): number | undefined {
    const pinned = this.#pinned.get(key);
    return pinned !== undefined && pinned.until > this.#wallMs() ? pinned.offset : undefined;
  }
}

/** Shifts a timestamp by `seconds`. Other strings are returned unchanged. */
function shiftTime(time: string, seconds: number): string {
  const [, whole = "", fraction = "", zone = ""] = TIME.exec(time) ?? [];
  const us = parseTime(whole + zone) + seconds * SECOND_US;
  // No cluster clock produces such values.
  if (!Number.isSafeInteger(us) || whole === GO_ZERO_TIME) return time;
  return `${formatTime(us).slice(0, -1)}${fraction}Z`;
}
