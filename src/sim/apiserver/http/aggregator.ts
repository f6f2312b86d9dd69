/**
 * API groups that somebody else serves (kube-aggregator `pkg/apiserver/handler_proxy.go`): requests for them go on to a
 * Service. Which they can be is fixed here: those for which the simulation has a server.
 */
import { assertDefined } from "../../../shared/assert";
import { isRecord } from "../../../shared/record";
import { apiServices } from "../../api/kinds/api-service";
import type { ApiRequest, ApiResponse, ClientCertificate } from "../../api/requests/http";
import { endpoints } from "../../api/kinds/endpoints";
import { services } from "../../api/kinds/service";
import { defineResource, type ResourceDefinition } from "../../api/resource";
import type { Endpoints, Service } from "../../api/types";
import type { Task } from "../../kernel/task";
import { SECOND, type Micros } from "../../kernel/time";
import type { Server } from "../server";
import { reply, TEXT_HEADERS } from "./reply";

interface Door {
  readonly namespace: string;
  readonly name: string;
  readonly port: number;
}

export interface AggregatedGroup {
  /** Its paths begin with it. */
  readonly root: string;
  readonly group: string;
  readonly version: string;
  /** undefined: the one that its APIService names. */
  readonly service?: Door;
  /** What it serves. */
  readonly resources: readonly ResourceDefinition[];
}

const FRONT_PROXY: ClientCertificate = { commonName: "front-proxy-client", organizations: [] };
const DIAL_TIMEOUT: Micros = 5 * SECOND;

function readOnly(resource: string, kind: string, namespaced: boolean): ResourceDefinition {
  const group = "metrics.k8s.io";
  return defineResource({ group, version: "v1beta1", kind, resource, namespaced, verbs: ["get", "list"] });
}

export const GROUPS: readonly AggregatedGroup[] = [
  {
    root: "/apis/metrics.k8s.io",
    group: "metrics.k8s.io",
    version: "v1beta1",
    service: { namespace: "kube-system", name: "metrics-server", port: 443 },
    resources: [readOnly("nodes", "NodeMetrics", false), readOnly("pods", "PodMetrics", true)],
  },
  // Their resources are the names of metrics, and come and go.
  ...["custom.metrics.k8s.io", "external.metrics.k8s.io"].map((group) => ({
    root: `/apis/${group}`,
    group,
    version: "v1beta1",
    resources: [],
  })),
];

/** Where requests for a group go, if anybody has said so. */
export function doorOf(server: Server, { service, group, version }: AggregatedGroup): Door | undefined {
  if (service !== undefined) return service;
  const named = server.caches.find(apiServices, "", `${version}.${group}`)?.spec.service;
  return named && { namespace: named.namespace ?? "", name: named.name ?? "", port: named.port ?? 443 };
}

/** Is a path of an aggregated group whose Service exists? */
export function isAggregated(server: Server, path: string): boolean {
  const found = groupOf(path);
  return found !== undefined && serviceOf(server, found) !== undefined;
}

function groupOf(path: string): AggregatedGroup | undefined {
  // Asked for every request, and nearly always about a path of another group.
  return GROUPS.find(({ root }) => path.startsWith(root) && (path[root.length] ?? "/") === "/");
}

export function serviceOf(server: Server, group: AggregatedGroup): Service | undefined {
  const service = doorOf(server, group);
  if (service === undefined) return undefined;
  return server.caches.find(services, service.namespace, service.name) as Service | undefined;
}

/** Is there somebody ready to serve it? */
export function isAvailable(server: Server, group: AggregatedGroup): boolean {
  const service = doorOf(server, group);
  if (service === undefined) return false;
  const found = server.caches.find(endpoints, service.namespace, service.name) as Endpoints | undefined;
  return (found?.subsets ?? []).some((subset) => (subset.addresses ?? []).length > 0);
}

/** Passes a request for an aggregated group on. Those who ask have been let in already. */
export function* answerAggregated(server: Server, request: ApiRequest): Task<ApiResponse> {
  const { path } = request;
  const group = assertDefined(groupOf(path));
  if (path === `/apis/${group.group}` || path === `/apis/${group.group}/`) {
    return reply(200, { kind: "APIGroup", apiVersion: "v1", ...apiGroup(group) });
  }
  const clusterIp = serviceOf(server, group)?.spec.clusterIP ?? "";
  if (clusterIp === "" || !isAvailable(server, group))
    return reply(503, "service unavailable\n", TEXT_HEADERS);
  const options = { identity: FRONT_PROXY, dialTimeout: DIAL_TIMEOUT };
  const { port } = assertDefined(doorOf(server, group));
  const connection = server.process.connect(clusterIp, port, options);
  const answer = yield* connection.call(request);
  connection.close();
  if (answer.ok) {
    const response = answer.value as ApiResponse;
    // Whoever answers with a page serves no API, and would fail upstream's check of availability.
    const isPage = response.status < 300 && !isRecord(response.body);
    return isPage ? reply(503, "service unavailable\n", TEXT_HEADERS) : response;
  }
  const address = `${clusterIp}:${port}`;
  const why = answer.error === "refused" ? "connect: connection refused" : "i/o timeout";
  return reply(503, `error trying to reach service: dial tcp ${address}: ${why}\n`, TEXT_HEADERS);
}

export function apiGroup({ group, version }: AggregatedGroup) {
  const preferred = { groupVersion: `${group}/${version}`, version };
  return { name: group, versions: [preferred], preferredVersion: preferred };
}
