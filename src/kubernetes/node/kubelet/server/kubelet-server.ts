/**
 * The kubelet's server on port 10250 (`pkg/kubelet/server/server.go`): container logs, streaming sessions and
 * metrics.
 */
import { Lazy } from "../../../../shared/lazy";
import { PORTS } from "../../../../shared/kubernetes/ports";
import { httpOnly, SELF_SIGNED, type ApiRequest, type ApiResponse } from "../../../../shared/http/http";
import type { Exchange } from "../../../../machine/kernel/connection";
import type { Task } from "../../../../machine/kernel/task";
import type { bearerOf } from "./bearer";
import type { handleUserRequest } from "./user-handlers";
import { text, type ServerParts } from "./parts";
import { resourceMetrics } from "./resource-metrics";
import { KubeletAuthorizer } from "./authorizer";

const METRICS = "/metrics/resource";
/** Set on requests proxied through `nodes/NAME/proxy`. */
const FORWARDED = "x-forwarded-uri";

/** Endpoints that only users request. */
export const lazyUserHandlers = new Lazy<typeof handleUserRequest>("the kubelet's lazy handlers");
export const lazyBearerAuth = new Lazy<typeof bearerOf>("tokens at a kubelet");

/** Starts the server, with one thread per request. */
export function serveKubelet(parts: ServerParts): void {
  const authorizer = new KubeletAuthorizer(parts.process, parts.client, parts.options.access);
  parts.process.listen(
    parts.options.port ?? PORTS.kubelet.port,
    httpOnly((exchange) => {
      const { path, headers } = exchange.request as ApiRequest;
      // Fast path for the frequent metrics scrape.
      if (
        path === METRICS &&
        headers[FORWARDED] === undefined &&
        authorizer.isCachedAsAllowed(exchange.connection.identity, METRICS)
      ) {
        exchange.respond(resourceMetrics(parts));
        return;
      }
      parts.process.spawn("kubelet request", serve(parts, authorizer, exchange));
    }),
    SELF_SIGNED,
  );
  parts.process.listen(PORTS.kubeletHealth.port, (exchange) => exchange.respond(text(200, "ok")));
  const port = Number(parts.options.written?.["readOnlyPort"]);
  if (port > 0 && !parts.process.host.isTaken(parts.process.ip, port))
    parts.process.listen(
      port,
      httpOnly((exchange) => void parts.process.spawn("kubelet request", serveReadOnly(parts, exchange))),
    );
}

/** The read-only port does not authenticate. */
function* serveReadOnly(parts: ServerParts, exchange: Exchange): Task {
  const request = exchange.request as ApiRequest;
  const isOpen = /^\/(?:pods|metrics|stats|healthz)\b/.test(request.path);
  const response = isOpen
    ? yield* route(parts, exchange, request)
    : text(405, "Debug endpoints are disabled.\n");
  if (response !== undefined) exchange.respond(response);
}

function* serve(parts: ServerParts, authorizer: KubeletAuthorizer, exchange: Exchange): Task {
  const request = exchange.request as ApiRequest;
  const { authorization } = request.headers;
  const who =
    exchange.connection.identity ?? (authorization && (yield* lazyBearerAuth.get()(parts, authorization)));
  const refused = yield* authorizer.authorize(who || undefined, request.path);
  const response = refused ?? (yield* route(parts, exchange, request));
  if (response !== undefined) exchange.respond(response);
}

/** Returns undefined if the response is streamed. */
function* route(parts: ServerParts, exchange: Exchange, request: ApiRequest): Task<ApiResponse | undefined> {
  const wantsText = (request.headers[FORWARDED] ?? request.headers["authorization"]) !== undefined;
  if (request.path === METRICS && !wantsText) return resourceMetrics(parts);
  if (request.path === "/healthz") return text(200, "ok");
  return yield* lazyUserHandlers.get()(parts, exchange, request);
}
