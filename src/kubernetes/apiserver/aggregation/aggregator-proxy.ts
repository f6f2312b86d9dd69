/** Proxies requests for an aggregated group version (kube-aggregator `pkg/apiserver/handler_proxy.go`). */
import { isRecord } from "../../../shared/data/record";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import type { Task } from "../../../machine/kernel/task";
import type { User } from "../auth/user";
import type { Remote } from "../http/aggregator";
import { reply, TEXT_HEADERS } from "../http/reply";
import type { Server } from "../server";
import { requestAsUser, findingOf } from "./availability";

const UNAVAILABLE = reply(503, "service unavailable\n", TEXT_HEADERS);

/** The request has already been authorized. */
export function* proxyToApiService(
  server: Server,
  remote: Remote,
  user: User,
  request: ApiRequest,
): Task<ApiResponse> {
  if (findingOf(server, remote).condition.status !== "True") return UNAVAILABLE;
  const result = yield* requestAsUser(server, remote, user, request);
  if (!result.ok) return reply(503, `error trying to reach service: ${result.error}\n`, TEXT_HEADERS);
  const { response } = result.value;
  // A backend that returns a web page is about to fail its availability check.
  return response.status < 300 && !isRecord(response.body) ? UNAVAILABLE : response;
}
