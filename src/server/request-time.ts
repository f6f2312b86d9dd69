import { readJson } from "../shared/read-json";
import { isRecord } from "../shared/record";
import { findResource } from "../sim/api/registry";
import { isTrue, parseRequestInfo, type RequestInfo } from "../sim/api/requests/request-info";
import { serialized } from "../sim/api/requests/serialized";
import { withTimes, withTimesInPatch } from "../sim/api/schema/times";
import type { ClientTime } from "./client-time";
import { lastingOf } from "./lasting";

/** The header that identifies one kubectl invocation. */
const RUN = "kubectl-session";
/** Matches a possible timestamp in JSON text. */
const ANY_TIME = /"\d{4}-\d\d-\d\d[Tt]/;
/** Matches the timestamp that the server prepends to a log line. */
const BEFORE_LINE = /^\S+Z(?= )/gm;

/** Translates the timestamps of one request and its response between the client's clock and the cluster's. */
export class RequestTime {
  /** The path and query to send to the cluster. */
  readonly path: string;
  /** The timeout of a streaming response, on the client's clock. */
  readonly seconds: number | undefined;
  readonly #clock: ClientTime;
  readonly #info: RequestInfo;
  readonly #key: string;
  /** Returns the cluster's last reported time. */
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

  /** Translates a request body. */
  toCluster(body: unknown): unknown {
    if (this.#isBeyond) return body;
    const { group, version, resource } = this.#info;
    const type = findResource(group, version, resource) ?? {};
    // Only JSON patches have an array as their body.
    const uid = uidOf(body);
    const back = (time: string): string => this.#back(time, uid);
    const meant = (Array.isArray(body) ? withTimesInPatch : withTimes)(body, back, type);
    return this.#clock.credentials.toCluster(meant, this.#offset());
  }

  /** Translates a response body or watch event, passed as JSON text or as a value. */
  toClient(said: unknown): string {
    if (this.#isBeyond) return typeof said === "string" ? said : `${JSON.stringify(said)}\n`;
    if (typeof said !== "string") return `${this.#told(said)}\n`;
    const value = ANY_TIME.test(said) ? readJson(said) : undefined;
    if (value === undefined) return said;
    return this.#told(value) + (said.endsWith("\n") ? "\n" : "");
  }

  /** Proxied bodies are not API objects, so they are not translated. */
  get #isBeyond(): boolean {
    return this.#info.subresource === "proxy";
  }

  /**
   * Returns a path to retry if a continue token expired only on the cluster's clock, or undefined if the response
   * stands.
   */
  instead(status: number, body: unknown): string | undefined {
    const token = this.#info.query["continue"];
    if (status !== 410 || token === undefined) return undefined;
    const next = this.#clock.pages.instead(token, typeof body === "string" ? readJson(body) : body);
    if (next === undefined) return undefined;
    return this.path.replace(/(?<=[?&]continue=)[^&]+/, () => encodeURIComponent(next));
  }

  /** Translates the timestamps of log lines. */
  logToClient(text: string): string {
    if (!isTrue(this.#info.query["timestamps"])) return text;
    const offset = this.#clock.offsetAt(this.#now());
    return text.replace(BEFORE_LINE, (time) => this.#clock.toClient(time, offset));
  }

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

  /** Returns the clock offset for this request. */
  #offset(): number {
    return this.#clock.offsetOfRequest(this.#key, this.#now());
  }

  /** Translates `sinceTime` (`kubectl logs --since-time`), the only timestamp in a query. */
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
