/** What a proxy does with a request by its route: faults, the choice of a pod, time limits and further tries. */
import { answeredThrough, filtered, redirection } from "../envoy/filters";
import { targetOf } from "../envoy/table";
import { isHttp, parseGoDuration, type ApiRequest, type ApiResponse } from "../kit/api";
import {
  MS,
  SECOND,
  type Connection,
  type Exchange,
  type Micros,
  type Process,
  type Task,
} from "../kit/kernel";
import type { Cluster, Route } from "./routes";

export const CONNECT: Micros = 10 * SECOND;
/** So many requests are under way at once, at most: that ends a route which leads back to its own gateway. */
const MOST_OPEN = 1024;
/** Between two tries it waits so long, and up to ten times as long between later ones. */
const BACK_OFF: Micros = 25 * MS;
const BROKEN = "upstream connect error or disconnect/reset before headers.";
const FAILURES = {
  refused: "remote connection failure, transport failure reason: delayed connect error: Connection refused",
  tls:
    "remote connection failure, transport failure reason: TLS_error:|268435703:SSL routines:OPENSSL_internal:" +
    "WRONG_VERSION_NUMBER:TLS_error_end",
  silent: "connection timeout",
  reset: "connection termination",
} as const;

/** What came of a request. */
export interface Outcome {
  readonly response: ApiResponse;
  /** Flags and details, as the log has them. */
  readonly why: string;
  readonly cluster?: Cluster;
  /** Who was asked last. */
  readonly address?: string;
  /** Where the answer came from, if it is not the proxy's own. */
  readonly passed?: Exchange;
  readonly failure?: keyof typeof FAILURES;
}

/** An answer of the proxy's own. */
export const local = (status: number, body: string, why: string): Outcome => ({
  response: { status, headers: body === "" ? {} : { "content-type": "text/plain" }, body },
  why,
});

const TOO_LATE = local(504, "upstream request timeout", "UT response_timeout");

/** Makes the connection to one of a cluster's pods; undefined: TLS is wanted, and that one speaks none. */
export type Dialer = (address: string, cluster: Cluster, limit: Micros) => Connection | undefined;

function isTriedAgain(
  { failure, response: { status }, passed }: Outcome,
  retryOn = "connect-failure",
): boolean {
  const isOpen = failure === undefined || failure === "reset";
  return retryOn.split(/\s*,\s*/).some((word) => {
    if (word === "5xx" || word === "gateway-error")
      return word === "5xx" ? status >= 500 : status >= 502 && status <= 504;
    if (word === "connect-failure") return !isOpen;
    return passed === undefined ? word === "reset" : word === String(status);
  });
}

export class Upstream {
  readonly #process: Process;
  readonly #turns = new Map<string | undefined, number>();
  #open = 0;

  constructor(process: Process) {
    this.#process = process;
  }

  /** One of a cluster's pods; another than the last, if there is one. */
  choose({ name, addresses = [], inTurn }: Cluster, last?: string): string | undefined {
    const some = addresses.length > 1 ? addresses.filter((one) => one !== last) : addresses;
    if (some.length < 2) return some[0];
    const turn = this.#turns.get(name) ?? 0;
    this.#turns.set(name, turn + 1);
    return some[inTurn === true ? turn % some.length : this.#process.kernel.rng("mesh").below(some.length)];
  }

  *pass(route: Route, request: ApiRequest, dial: Dialer): Task<Outcome> {
    const luck = this.#process.kernel.rng("mesh");
    const { fault: { delay, abort } = {}, rewrite } = route;
    const strikes = (percent = 0): boolean => luck.below(1_000_000) < percent * 10_000;
    const isLate = delay !== undefined && strikes(delay.percentage?.value ?? delay.percent);
    if (isLate) yield parseGoDuration(delay.fixedDelay ?? "") ?? 0;
    if (abort !== undefined && strikes(abort.percentage?.value))
      return local(abort.httpStatus ?? 500, "fault filter abort", "FI fault_filter_abort");
    const path =
      rewrite === undefined ? request.path : rewrite.to + request.path.slice(rewrite.length ?? Infinity);
    const search = Object.entries(request.query).map((pair) => pair.map(encodeURIComponent).join("="));
    const asked = {
      path,
      text: search.length === 0 ? path : `${path}?${search.join("&")}`,
      headers: request.headers,
    };
    const sent = redirection(
      route,
      asked,
      request.headers["x-forwarded-proto"] === "https" ? "https" : "http",
    );
    if (sent !== undefined)
      return {
        response: { status: sent.status, headers: { location: sent.to }, body: "" },
        why: "- direct_response",
      };
    const cluster = targetOf(route, luck);
    // Of a route of the Gateway API clusters have no names.
    if (cluster?.addresses === undefined)
      return local(cluster?.name === undefined ? 500 : 503, "", "NC cluster_not_found");
    const { text, headers } = filtered(route, { ...asked, text: path });
    if (this.#open >= MOST_OPEN) return local(503, `${BROKEN} reset reason: overflow`, "UO overflow");
    this.#open++;
    const outcome = yield* this.#tries(route, cluster, { ...request, path: text, headers }, dial);
    this.#open--;
    const response = { ...outcome.response, headers: answeredThrough(route, outcome.response.headers) };
    return { ...outcome, response, cluster, why: isLate ? outcome.why.replace(/^-/, "DI") : outcome.why };
  }

  *#tries(
    { timeout, retries = {} }: Route,
    cluster: Cluster,
    request: ApiRequest,
    dial: Dialer,
  ): Task<Outcome> {
    const process = this.#process;
    const end = timeout ? process.now + timeout : Infinity;
    const { attempts = 2, perTryTimeout = "", retryOn } = retries;
    let address: string | undefined;
    for (let tried = 0; ; tried++) {
      address = this.choose(cluster, address);
      if (address === undefined) return local(503, "no healthy upstream", "UH no_healthy_upstream");
      const limit = Math.min(end - process.now, parseGoDuration(perTryTimeout) || Infinity);
      const outcome = yield* this.#ask(dial(address, cluster, Math.min(limit, CONNECT)), request, limit);
      const { failure, passed } = outcome;
      if (process.now >= end && passed === undefined) return { ...TOO_LATE, address };
      if (tried >= attempts || process.now >= end || !isTriedAgain(outcome, retryOn)) {
        if (failure === undefined) return { ...outcome, address };
        const body = `${BROKEN} ${tried > 0 ? "retried and the latest " : ""}reset reason: ${FAILURES[failure]}`;
        return { ...local(503, body, outcome.why), address };
      }
      passed?.connection.close();
      yield Math.min(BACK_OFF * Math.min(tried + 1, 10), end - process.now);
      if (process.now >= end) return { ...TOO_LATE, address };
    }
  }

  /** Asks once. The connection of an answer is still open. */
  *#ask(far: Connection | undefined, request: ApiRequest, limit: Micros): Task<Outcome> {
    const end = this.#process.now + limit;
    const failed = (failure: keyof typeof FAILURES): Outcome => {
      const why = `${failure === "reset" ? "UC" : "UF"} upstream_reset_before_response_started`;
      return { ...local(503, "", why), failure };
    };
    if (far === undefined) return failed("tls");
    const error = yield* far.open();
    if (error !== undefined) return failed(error === "refused" ? error : "silent");
    const passed = far.start(request, {
      timeout: end === Infinity ? 0 : Math.max(1, end - this.#process.now),
    });
    const answer = yield* passed.response;
    // Who answers in HTTP does so in this form.
    if (answer.ok && isHttp(answer.value))
      return { response: answer.value as ApiResponse, why: "- via_upstream", passed };
    far.close();
    return !answer.ok && answer.error === "timeout" ? TOO_LATE : failed("reset");
  }
}
