/**
 * pods/NAME/exec, attach and portforward: bidirectional streams through the pod's kubelet
 * (`pkg/registry/core/pod/{rest/subresources.go,strategy.go}` streamLocation).
 */
import { valuesOf, type ApiRequest, type ApiResponse } from "../../../shared/http/http";
import { isTrue } from "../../api/requests/request-info";
import { badRequest } from "../../api/requests/status";
import type { Pod } from "../../api/types";
import type { Exchange } from "../../../machine/kernel/connection";
import type { Task } from "../../../machine/kernel/task";
import { refusal } from "../http/reply";
import type { Server } from "../server";
import { kubeletOf, proxyToKubelet } from "./kubelet-proxy";
import { requestedContainer } from "./pod-logs";
import { getObject } from "./read";
import type { Scope } from "./scope";

/** Maps the API's stream names to the kubelet's. */
const FLAGS = [
  ["stderr", "error"],
  ["stdin", "input"],
  ["stdout", "output"],
  ["tty", "tty"],
] as const;
const UPGRADE = { upgrade: "websocket" } as const;

/** Proxies an exec or attach session. Returns undefined once the stream ends. */
export function* podSession(
  server: Server,
  scope: Scope,
  exchange: Exchange,
  what: "exec" | "attach",
): Task<ApiResponse | undefined> {
  const request = exchange.request as ApiRequest;
  const target = yield* requestedContainer(server, scope);
  if (!target.ok) return refusal(target.error);
  const { pod, container } = target.value;
  const flags = FLAGS.filter(([name]) => isTrue(scope.query[name]));
  if (!flags.some(([name]) => name !== "tty")) {
    return refusal(badRequest("you must specify at least 1 of stdin, stdout, stderr"));
  }
  return yield* relaySession(server, pod, toKubelet(request, scope, what, container), exchange);
}

/** Proxies a port-forward session. Returns undefined once the stream ends. */
export function* podPorts(server: Server, scope: Scope, exchange: Exchange): Task<ApiResponse | undefined> {
  const read = yield* getObject(server, { ...scope, subresource: "", query: {} });
  if (!read.ok) return refusal(read.error);
  const path = `/portForward/${scope.namespace}/${scope.name}`;
  const request: ApiRequest = { method: "POST", path, query: {}, headers: UPGRADE, body: undefined };
  return yield* relaySession(server, read.value as Pod, request, exchange);
}

/** Sends the request to the pod's kubelet, then relays the stream in both directions. */
function* relaySession(
  server: Server,
  pod: Pod,
  toKubelet: ApiRequest,
  exchange: Exchange,
): Task<ApiResponse | undefined> {
  const { nodeName = "" } = pod.spec;
  if (nodeName === "") return refusal(badRequest(`pod ${pod.metadata.name} does not have a host assigned`));
  const { headers } = exchange.request as ApiRequest;
  if (headers["upgrade"]?.toLowerCase() !== "websocket")
    return refusal(badRequest("Upgrade request required"));
  const kubelet = kubeletOf(server, nodeName);
  if (!kubelet.ok) return refusal(kubelet.error);
  return yield* proxyToKubelet(server, kubelet.value, toKubelet, exchange);
}

function toKubelet(
  request: ApiRequest,
  { namespace, name, query }: Scope,
  what: "exec" | "attach",
  container: string,
): ApiRequest {
  const passed: Record<string, string> = {};
  for (const [from, to] of FLAGS) if (isTrue(query[from])) passed[to] = "1";
  const command = what === "exec" ? valuesOf(request, "command") : [];
  const last = command.at(-1);
  if (last !== undefined) passed["command"] = last;
  return {
    method: "POST",
    path: `/${what}/${namespace}/${name}/${container}`,
    query: passed,
    repeated: { command },
    headers: UPGRADE,
    body: undefined,
  };
}
