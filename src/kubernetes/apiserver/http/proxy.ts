/**
 * `pods/NAME/proxy/…`, `services/NAME/proxy/…` and `nodes/NAME/proxy/…`: forwards the client's request
 * (`pkg/registry/core/{pod,service,node}` ResourceLocation, apimachinery `pkg/util/proxy`).
 */
import { err, ok, type Result } from "../../../shared/result";
import type { ApiRequest, ApiResponse, ClientCertificate } from "../../../shared/http/http";
import { endpoints } from "../../api/kinds/endpoints";
import { nodes } from "../../api/kinds/node";
import { pods } from "../../api/kinds/pod";
import { services } from "../../api/kinds/service";
import type { RequestInfo } from "../../api/requests/request-info";
import { badRequest, notFound, serviceUnavailable } from "../../api/requests/status";
import type { Endpoints, Node, Pod, Service, Status } from "../../api/types";
import { type Exchange, type TransportError } from "../../../machine/kernel/connection";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { KUBELET_CLIENT, kubeletOf } from "../registry/kubelet-proxy";
import type { Server } from "../server";
import { refusal, reply } from "./reply";
import { withLinksTo } from "./proxied-page";

const DIAL_TIMEOUT: Micros = 30 * SECOND;
/** Credentials and hop-by-hop headers, which are not forwarded. */
const NOT_PASSED_ON = new Set(["authorization", "connection", "upgrade", "host"]);

/** A request to a proxy subresource. */
interface ProxyCall {
  readonly server: Server;
  readonly info: RequestInfo;
  readonly request: ApiRequest;
  readonly exchange: Exchange;
}

/** The backend of a proxied request. */
interface Target {
  readonly ip: string;
  readonly port: number;
  readonly secure: boolean;
  readonly identity?: ClientCertificate;
}

/** A parsed proxy target: `web`, `web:http` or `https:web:8443`. */
interface Named {
  readonly scheme: string;
  readonly name: string;
  readonly port: string;
}

/** Forwards a request and returns its response; undefined if it was a stream, which has been relayed. */
export function* proxyRequest({ server, info, request, exchange }: ProxyCall): Task<ApiResponse | undefined> {
  const found = targetOf(server, info.resource, info.namespace, info.name);
  if (!found.ok) return refusal(found.error);
  const [, proxyPrefix = "", path = ""] = /^(.*?\/proxy)(?=\/|$)(.*)$/s.exec(request.path) ?? [];
  if (path === "" && request.method === "GET") return reply(301, "", { location: `${proxyPrefix}/` });
  const { ip, port, secure, identity } = found.value;
  const address = `${ip}:${port}`;
  const options = { dialTimeout: DIAL_TIMEOUT, ...(identity && { identity }) };
  const connection = server.process.connect(ip, port, options);
  const failed = yield* connection.open();
  const wrong = failed === undefined ? undefined : dialFailure(address, failed);
  const plain = wrong === undefined && connection.certificate === undefined;
  // Simulated cluster components present no certificate here; pods that serve TLS do.
  if (wrong !== undefined || (secure && plain && identity === undefined)) {
    connection.close();
    return unreachable(wrong ?? "http: server gave HTTP response to HTTPS client");
  }
  if (!secure && !plain) {
    connection.close();
    return reply(400, "Client sent an HTTP request to an HTTPS server.\n", { "content-type": "text/plain" });
  }
  const upstream = connection.start(requestFor(request, address, path), { timeout: 0 });
  exchange.closed.addWaiter({ settled: () => upstream.cancel() });
  const result = yield* upstream.response;
  if (!result.ok || (result.value as Partial<ApiResponse> | null)?.headers === undefined) {
    connection.close();
    return unreachable("EOF");
  }
  const response = withLinksTo(proxyPrefix, result.value as ApiResponse);
  if (upstream.streaming) yield* passOn(response, upstream, exchange);
  connection.close();
  return upstream.streaming ? undefined : response;
}

function requestFor(request: ApiRequest, host: string, path: string): ApiRequest {
  const headers = Object.entries(request.headers).filter(([name]) => !NOT_PASSED_ON.has(name));
  const forwarded = { host, "x-forwarded-uri": request.path };
  return {
    ...request,
    path: path === "" ? "/" : path,
    headers: { ...Object.fromEntries(headers), ...forwarded },
  };
}

function* passOn(response: ApiResponse, upstream: Exchange, exchange: Exchange): Task {
  exchange.begin(response);
  yield* upstream.pipeTo(exchange);
  exchange.end();
}

function unreachable(why: string): ApiResponse {
  return refusal(serviceUnavailable(`error trying to reach service: ${why}`));
}

function dialFailure(address: string, error: TransportError): string {
  const refused = error === "refused" || error === "reset";
  return `dial tcp ${address}: ${refused ? "connect: connection refused" : "i/o timeout"}`;
}

function targetOf(server: Server, resource: string, namespace: string, id: string): Result<Target, Status> {
  const named = namedBy(id);
  if (named === undefined)
    return err(badRequest(`invalid ${resource.slice(0, -1)} request ${JSON.stringify(id)}`));
  if (resource === "nodes") return nodeTarget(server, named);
  return resource === "pods"
    ? podTarget(server, namespace, named)
    : serviceTarget(server, namespace, named, id);
}

/** Parses `[scheme:]name[:port]`; undefined if invalid (apimachinery `pkg/util/net/port_split.go`). */
function namedBy(id: string): Named | undefined {
  const parts = id.split(":");
  const [first = "", second = "", third = ""] = parts;
  if (parts.length === 1) return first === "" ? undefined : { scheme: "", name: first, port: "" };
  if (parts.length === 2) return first === "" ? undefined : { scheme: "", name: first, port: second };
  const known = first === "" || first === "http" || first === "https";
  return parts.length === 3 && known && second !== ""
    ? { scheme: first, name: second, port: third }
    : undefined;
}

function podTarget(server: Server, namespace: string, { scheme, name, port }: Named): Result<Target, Status> {
  const pod = server.caches.find(pods, namespace, name) as Pod | undefined;
  if (pod === undefined) return err(notFound(pods, name));
  const ip = pod.status.podIP ?? "";
  if (ip === "") return err(badRequest("address not allowed"));
  const secure = scheme === "https";
  const first = pod.spec.containers.flatMap((c) => c.ports ?? [])[0]?.containerPort;
  const number = port === "" ? (first ?? (secure ? 443 : 80)) : Number(port);
  return Number.isInteger(number)
    ? ok({ ip, port: number, secure })
    : err(badRequest(`invalid port ${JSON.stringify(port)}`));
}

function serviceTarget(
  server: Server,
  namespace: string,
  { scheme, name, port }: Named,
  id: string,
): Result<Target, Status> {
  const service = server.caches.find(services, namespace, name) as Service | undefined;
  if (service === undefined) return err(notFound(services, name));
  let portName = port;
  if (/^\d+$/.test(port)) {
    const found = service.spec.ports?.find((p) => p.port === Number(port));
    if (found === undefined)
      return err(serviceUnavailable(`no service port ${port} found for service ${JSON.stringify(name)}`));
    portName = found.name ?? "";
  }
  const known = server.caches.find(endpoints, namespace, name) as Endpoints | undefined;
  if (known === undefined) return err(notFound(endpoints, name));
  const subsets = known.subsets ?? [];
  const none = (of: string): Result<Target, Status> =>
    err(serviceUnavailable(`no endpoints available for service ${JSON.stringify(of)}`));
  if (subsets.length === 0) return none(name);
  const targets = subsets.flatMap(({ addresses = [], ports = [] }) =>
    ports
      .filter((p) => (p.name ?? "") === portName)
      // Proxy only to pods: a bare address could point anywhere.
      .flatMap((p) =>
        addresses.filter((a) => a.targetRef?.kind === "Pod").map((a) => ({ ip: a.ip, port: p.port })),
      ),
  );
  const chosen = targets[targets.length === 0 ? 0 : server.rng.between(0, targets.length - 1)];
  return chosen === undefined ? none(id) : ok({ ...chosen, secure: scheme === "https" });
}

function nodeTarget(server: Server, { scheme, name, port }: Named): Result<Target, Status> {
  const node = server.caches.find(nodes, "", name) as Node | undefined;
  if (node === undefined) return err(notFound(nodes, name));
  const kubelet = kubeletOf(server, name);
  if (!kubelet.ok) return kubelet;
  if (port === "" || Number(port) === kubelet.value.port)
    return ok({ ...kubelet.value, secure: true, identity: KUBELET_CLIENT });
  return ok({ ip: kubelet.value.ip, port: Number(port), secure: scheme === "https" });
}
