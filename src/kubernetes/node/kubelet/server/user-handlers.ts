/** Handles user requests proxied by the API server: container logs, streaming sessions and status pages. */
import type { ApiRequest, ApiResponse } from "../../../../shared/http/http";
import type { Exchange } from "../../../../machine/kernel/connection";
import type { Task } from "../../../../machine/kernel/task";
import { cadvisorPage } from "./cadvisor";
import { containerLogs } from "./container-logs";
import { containerSession, portSession } from "./container-session";
import { configPage, metricsPage, ownMetricsPage, podsPage, summaryPage } from "./pages";
import { text, type ServerParts } from "./parts";

/** Returns undefined if the response is streamed. */
export function* handleUserRequest(
  parts: ServerParts,
  exchange: Exchange,
  request: ApiRequest,
): Task<ApiResponse | undefined> {
  if (request.path === "/metrics/resource") return metricsPage(parts);
  if (request.path === "/metrics") return ownMetricsPage(parts);
  if (request.path === "/metrics/cadvisor") return cadvisorPage(parts);
  if (request.path === "/stats/summary") return summaryPage(parts);
  if (/^\/pods\/?$/.test(request.path)) return podsPage(parts);
  if (request.path === "/configz") return configPage(parts);
  const [what, namespace, pod, container, ...more] = request.path.split("/").slice(1);
  if (what === "portForward" && namespace !== undefined && pod !== undefined && container === undefined)
    return yield* portSession(parts, exchange, namespace, pod);
  if (more.length > 0 || namespace === undefined || pod === undefined || container === undefined) {
    return text(404, "404 page not found");
  }
  const target = { namespace, pod, container };
  if (what === "containerLogs" && request.method === "GET") {
    return yield* containerLogs(parts, exchange, target, request.query);
  }
  if (what === "exec" || what === "attach") return yield* containerSession(parts, exchange, what, target);
  return text(404, "404 page not found");
}
