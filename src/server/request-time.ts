import { readJson } from "../shared/read-json";
import { isRecord } from "../shared/record";
import { findResource } from "../sim/api/registry";
import { isTrue, parseRequestInfo, type RequestInfo } from "../sim/api/requests/request-info";
import { serialized } from "../sim/api/requests/serialized";
import { withTimes, withTimesInPatch } from "../sim/api/schema/times";
import type { ClientTime } from "./client-time";
import { lastingOf } from "./lasting";

/** What kubectl calls each of its runs by. */
const RUN = "kubectl-session";
/** Something in a JSON text that may be a time. */
const ANY_TIME = /"\d{4}-\d\d-\d\d[Tt]/;
/** The time that the server puts before a line of a log. */
const BEFORE_LINE = /^\S+Z(?= )/gm;

/** The times of one request and of its answer, on their way between its client's clock and the cluster's. */
export class RequestTime {
  /** Path and query, as the cluster is asked. */
  readonly path: string;
  /** After so many seconds by the client's clock an answer that goes on is to end. */
  readonly seconds: number | undefined;
  readonly #clock: ClientTime;
  readonly #info: RequestInfo;
  readonly #key: string;
  /** The cluster's time when it last said something. */
  readonly #now: () => number;

  constructor(clock: ClientTime, now: () => number, method: string, path: string, headers: Headers) {
    this.#clock = clock;
    this.#now = now;
    this.#info = parseRequestInfo(method, path);
    this.#key = `${headers.get(RUN) ?? ""} ${this.#info.path}`;
    const lasting = this.#info.verb === "watch" ? lastingOf(path) : undefined;
    this.seconds = lasting?.seconds;
    this.path = lasting?.path ?? this.#withSince(path);
  }

  /** What the client sent. */
  toCluster(body: unknown): unknown {
    if (this.#isBeyond) return body;
    const { group, version, resource } = this.#info;
    const type = findResource(group, version, resource) ?? {};
    // Of bodies only JSON patches are lists.
    const uid = uidOf(body);
    const back = (time: string): string => this.#back(time, uid);
    const meant = (Array.isArray(body) ? withTimesInPatch : withTimes)(body, back, type);
    return this.#clock.credentials.toCluster(meant, this.#offset());
  }

  /** What an answer says, or an event of a watch: JSON as a text, or what it stands for. */
  toClient(said: unknown): string {
    if (this.#isBeyond) return typeof said === "string" ? said : `${JSON.stringify(said)}\n`;
    if (typeof said !== "string") return `${this.#told(said)}\n`;
    const value = ANY_TIME.test(said) ? readJson(said) : undefined;
    if (value === undefined) return said;
    return this.#told(value) + (said.endsWith("\n") ? "\n" : "");
  }

  /** What pods say to their clients is no matter of the API. */
  get #isBeyond(): boolean {
    return this.#info.subresource === "proxy";
  }

  /** What to ask for instead of what is gone by the cluster's clock alone; undefined: that is the answer. */
  instead(status: number, body: unknown): string | undefined {
    const token = this.#info.query["continue"];
    if (status !== 410 || token === undefined) return undefined;
    const next = this.#clock.pages.instead(token, typeof body === "string" ? readJson(body) : body);
    if (next === undefined) return undefined;
    return this.path.replace(/(?<=[?&]continue=)[^&]+/, () => encodeURIComponent(next));
  }

  /** Lines of a log. */
  logToClient(text: string): string {
    if (!isTrue(this.#info.query["timestamps"])) return text;
    const offset = this.#clock.offsetAt(this.#now());
    return text.replace(BEFORE_LINE, (time) => this.#clock.toClient(time, offset));
  }

  /** In JSON. */
  #told(value: unknown): string {
    const { verb } = this.#info;
    if (verb === "list") this.#clock.pages.note(value);
    const offset = this.#clock.offsetOfAnswer(this.#key, verb === "get", this.#now());
    return this.#clock.credentials.toClient(JSON.stringify(serialized(this.#moved(value, offset))), offset);
  }

  #moved(value: unknown, offset: number): unknown {
    const { verb } = this.#info;
    const tell = (object: unknown, type = {}): unknown =>
      withTimes(object, (time) => this.#clock.toClient(time, offset, uidOf(object)), type);
    if (typeof value !== "object" || value === null) return value;
    if (verb === "watch" && "object" in value) return { ...value, object: tell(value.object) };
    if (verb !== "list" || !("items" in value) || !Array.isArray(value.items)) return tell(value);
    const { group, version, resource } = this.#info;
    const type = findResource(group, version, resource);
    return { ...value, items: value.items.map((item) => tell(item, type)) };
  }

  #back(time: string, uid?: string): string {
    return this.#clock.toCluster(time, this.#offset(), uid);
  }

  /** Of the request. */
  #offset(): number {
    return this.#clock.offsetOfRequest(this.#key, this.#now());
  }

  /** The one time that stands in a query: that of `kubectl logs --since-time`. */
  #withSince(path: string): string {
    return path.replace(/(?<=[?&]sinceTime=)[^&]+/, (text) => {
      try {
        return encodeURIComponent(this.#back(decodeURIComponent(text)));
      } catch {
        return text;
      }
    });
  }
}

function uidOf(object: unknown): string | undefined {
  const metadata = isRecord(object) ? object["metadata"] : undefined;
  const uid = isRecord(metadata) ? metadata["uid"] : undefined;
  return typeof uid === "string" ? uid : undefined;
}
