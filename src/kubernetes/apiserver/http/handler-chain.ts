/**
 * The handler chain (apiserver `pkg/server/config.go` DefaultBuildHandlerChain): request info, authentication, flow
 * control (`flow/`), authorization, then dispatch.
 */
import { err, ok, type Result } from "../../../shared/result";
import { copyWith } from "../../api/copy";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import { klogS } from "../../api/klog";
import { requestInfoOf, type RequestInfo } from "../../api/requests/request-info";
import { internalError, pathNotFound, tooManyRequests, unauthorized } from "../../api/requests/status";
import type { Status } from "../../api/types";
import type { Exchange } from "../../../machine/kernel/connection";
import { INTERNAL_FAULT_MESSAGE } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { Micros } from "../../../machine/kernel/time";
import type { AuthorizationAttributes } from "../auth/attributes";
import { authorizationObserver } from "../auth/authorization-observer";
import { accessDenied } from "../auth/authorizer";
import type { Impersonation } from "../auth/impersonation";
import type { User } from "../auth/user";
import { FlowControl, type Flow } from "../flow/flow-control";
import type { Server } from "../server";
import { timeoutOf } from "../storage/retrying-etcd";
import { remoteFor } from "./aggregator";
import { dispatch } from "./dispatch";
import type { Health } from "./health";
import { lazyHandlers } from "./lazy-handlers";
import { JSON_HEADERS, refusal, reply, TEXT_HEADERS } from "./reply";
import { apiObservers } from "../observer";
import { RequestRound, requestRound } from "../request-round";

/** A request may be queued for its timeout divided by this value. */
const WAITING_PART = 4;
const PANIC = "This request caused apiserver to panic. Look in the logs for details.";
const LONG_RUNNING = new Set(["attach", "exec", "log", "portforward", "proxy"]);
const IMPERSONATE = "impersonate-";
const PROXIED = new Set(["nodes", "pods", "services"]);

export class HandlerChain {
  requestsTotal = 0;
  refusedTotal = 0;
  readonly #server: Server;
  readonly #health: Health;
  readonly #flows: FlowControl;
  #impersonation: Impersonation | undefined;
  #working = 0;

  constructor(server: Server, health: Health) {
    this.#server = server;
    this.#health = health;
    this.#flows = new FlowControl(server.kernel, server.caches);
  }

  /** The number of in-flight requests, excluding established watches. */
  get inFlight(): number {
    return this.#working;
  }

  /** Serves one request from arrival to response. */
  *handle(exchange: Exchange): Task {
    this.requestsTotal++;
    const request = exchange.request as ApiRequest;
    const { kernel, process, requests, audit, etcd } = this.#server;
    const { identity, source, client } = exchange.connection;
    const receivedAt = process.wallTime;
    let response: ApiResponse | undefined;
    let round: RequestRound | undefined;
    try {
      const info = requestInfoOf(request.method, request.path, request.query);
      if (!exchange.quiet) round = kernel.rounds?.begin(new RequestRound(process, exchange, info), false);
      else if (kernel.rounds) process.quietRounds++;
      const user = this.#resolveUser(identity, request, info, round);
      if (user.ok) {
        if (round) round.user = user.value;
        response = yield* etcd.withDeadline(info, exchange, this.#serve(info, user.value, request, exchange));
        requests.count(info, response?.status ?? 200);
        apiObservers.get(kernel)?.onServed(client.pid, info.isResource ? response?.body : undefined);
        audit?.(process, { info, user: user.value, request, response, source, receivedAt });
      } else response = refusal(user.error);
    } catch (error) {
      response = this.#recover(error, exchange, request);
    }
    round?.recordResponse(response);
    if (response === undefined) return;
    if (response.status >= 400) this.refusedTotal++;
    exchange.respond(response);
  }

  /**
   * Fails only the current request on an unexpected exception, like upstream's panic recovery (apiserver
   * `pkg/server/filters/wrap.go` WithPanicRecovery).
   */
  #recover(error: unknown, exchange: Exchange, { method, path }: ApiRequest): ApiResponse | undefined {
    const { process } = this.#server;
    process.kernel.fault(error, process.id);
    klogS(process, "E", "runtime.go:142", "Observed a panic", { panic: INTERNAL_FAULT_MESSAGE });
    klogS(process, "E", "wrap.go:69", "apiserver panic'd", { method, URI: path });
    if (!exchange.streaming) return refusal(internalError(PANIC));
    exchange.end();
    return undefined;
  }

  #resolveUser(
    identity: unknown,
    { headers }: ApiRequest,
    info: RequestInfo,
    round?: RequestRound,
  ): Result<User, Status> {
    const { authenticator, feed, process } = this.#server;
    const caller = authenticator.authenticate(identity, headers["authorization"], process.wallTime);
    if (round) {
      round.sender = caller;
      round.proof = authenticator.proofOf(identity, headers["authorization"], process.wallTime);
    }
    if (caller === undefined) {
      const why = authenticator.refusalOf(identity, headers["authorization"], process.wallTime);
      if (why)
        klogS(process, "E", "authentication.go:75", "Unable to authenticate the request", { err: why });
      return err(unauthorized());
    }
    // Until the caches sync, RBAC has no roles and would wrongly deny requests.
    if (info.isResource && !feed.synced.settled)
      return err(tooManyRequests("storage is (re)initializing", 1));
    return this.#actingAs(caller, headers);
  }

  /** Returns the effective user after impersonation. */
  #actingAs(caller: User, headers: ApiRequest["headers"]): Result<User, Status> {
    let impersonates = false;
    for (const name in headers) if (name.startsWith(IMPERSONATE)) impersonates = true;
    if (!impersonates) return ok(caller);
    this.#impersonation ??= new (lazyHandlers.get().Impersonation)(this.#server.authorizer);
    return this.#impersonation.apply(caller, headers);
  }

  /** Serves a request once its priority level has capacity. A watch holds seats only while it starts. */
  *#serve(
    info: RequestInfo,
    user: User,
    request: ApiRequest,
    exchange: Exchange,
  ): Task<ApiResponse | undefined> {
    if (isAttached(info)) {
      return this.#denied(info, user) ?? (yield* this.#route(info, user, request, exchange, undefined));
    }
    const flow = this.#flows.flowOf(user, info);
    const { level } = flow;
    const seats = this.#flows.seatsOf(flow, info, info.verb === "list" ? this.#stored(info) : 0);
    if (!level.take(seats)) {
      const key = this.#flows.keyOf(flow, user, info);
      const seated = yield* level.wait(key, seats, queueTimeoutOf(info), exchange.closed);
      if (!seated)
        return withFlow(refusal(tooManyRequests("Too many requests, please try again later.", 1)), flow);
    }
    this.#working++;
    try {
      const response = this.#denied(info, user) ?? (yield* this.#route(info, user, request, exchange, flow));
      return response && withFlow(response, flow);
    } finally {
      this.#working--;
      level.release(seats);
    }
  }

  /** The number of cached objects of a resource. */
  #stored({ group, version, resource }: RequestInfo): number {
    const def = this.#server.served.find(group, version, resource);
    return def === undefined || def.virtual ? 0 : this.#server.caches.of(def).size;
  }

  /** The error response if the user is not authorized. */
  #denied(info: RequestInfo, user: User): ApiResponse | undefined {
    const attrs = attributesOf(user, info);
    const decision = this.#server.authorizer.authorize(attrs, info.collection);
    const round = requestRound(this.#server.kernel, user);
    round?.enter("authorization");
    authorizationObserver.ifLoaded?.(this.#server.process, attrs, decision.allowed);
    if (round && decision.allowed) round.grant = this.#server.authorizer.grantOf(attrs);
    return decision.allowed ? undefined : refusal(accessDenied(attrs, decision.reason));
  }

  #route(
    info: RequestInfo,
    user: User,
    request: ApiRequest,
    exchange: Exchange,
    flow: Flow | undefined,
  ): Task<ApiResponse | undefined> {
    const remote = remoteFor(this.#server, info);
    if (remote !== undefined) return lazyHandlers.get().passOn(this.#server, remote, user, request);
    if (isProxied(info))
      return lazyHandlers.get().proxyRequest({ server: this.#server, info, request, exchange });
    if (info.isResource) return dispatch(this.#server, info, user, request, exchange, flow?.headers);
    return this.#serveNonResource(info, request);
  }

  /** Serves non-resource paths: health, discovery and OpenAPI. */
  *#serveNonResource(info: RequestInfo, request: ApiRequest): Task<ApiResponse> {
    const health = yield* this.#health.handle(info.path, info.query);
    if (health !== undefined) return health;
    const document = lazyHandlers.get().documentAt(this.#server, request);
    if (document === undefined) return refusal(pathNotFound());
    return request.method === "GET" ? document : reply(405, "405: Method Not Allowed", TEXT_HEADERS);
  }
}

/** Whether a request is long-running, and so holds no seat. */
function isAttached({ isResource, subresource }: RequestInfo): boolean {
  return isResource && LONG_RUNNING.has(subresource);
}

/** Whether a request targets the proxy subresource of a pod, Service or node. */
function isProxied({ isResource, group, resource, subresource }: RequestInfo): boolean {
  return isResource && subresource === "proxy" && group === "" && PROXIED.has(resource);
}

/** The maximum time that a request may be queued. */
function queueTimeoutOf(info: RequestInfo): Micros {
  return Math.floor(timeoutOf(info) / WAITING_PART);
}

/** Adds the FlowSchema and priority level headers to a response. */
function withFlow(response: ApiResponse, flow: Flow): ApiResponse {
  const { status, headers, body } = response;
  const all = headers === JSON_HEADERS ? flow.jsonHeaders : copyWith(headers, flow.headers);
  return { status, headers: all, body };
}

function attributesOf(user: User, info: RequestInfo): AuthorizationAttributes {
  const { verb, isResource, path, group, resource, subresource, namespace, name, query } = info;
  const fieldSelector = query["fieldSelector"] ?? "";
  return { user, verb, isResource, path, group, resource, subresource, namespace, name, fieldSelector };
}
