/** Finds the group versions that APIServices delegate to other servers. `aggregation/` handles them. */
import { apiServices } from "../../api/kinds/api-service";
import { services } from "../../api/kinds/service";
import { findResource } from "../../api/registry";
import type { RequestInfo } from "../../api/requests/request-info";
import type { ApiObject, ApiService } from "../../api/types";
import type { Server } from "../server";

export type Remote = ApiService["spec"];

export const AUTOMANAGED = "kube-aggregator.kubernetes.io/automanaged";

/** The APIService of the preinstalled metrics-server. */
export const METRICS = {
  group: "metrics.k8s.io",
  version: "v1beta1",
  service: { namespace: "kube-system", name: "metrics-server", port: 443 },
  insecureSkipTLSVerify: true,
  groupPriorityMinimum: 100,
  versionPriority: 100,
} as const;

// This cache holds only APIServices.
export const storedApiServices = ({ caches }: Server): ApiService[] =>
  [...caches.of(apiServices).all()] as ApiService[];

/** Returns the metrics-server Service if its APIService has not been created yet (`hooks/api-services`). */
export function unregisteredMetrics(server: Server): ApiObject | undefined {
  const isWritten = storedApiServices(server).some(
    ({ metadata, spec }) => metadata.labels?.[AUTOMANAGED] === "onstart" || spec.group === METRICS.group,
  );
  return isWritten
    ? undefined
    : server.caches.find(services, METRICS.service.namespace, METRICS.service.name);
}

export function remotesOf(server: Server): readonly Remote[] {
  const stored = storedApiServices(server).flatMap(({ spec }) => (spec.service === undefined ? [] : [spec]));
  return unregisteredMetrics(server) === undefined ? stored : [...stored, METRICS];
}

/** Returns the remote APIService that serves a request, if any. */
export function remoteFor(
  server: Server,
  { path, group, version, resource }: RequestInfo,
): Remote | undefined {
  // Fast path: this runs for every request, and nearly all are for built-in kinds.
  if (!path.startsWith("/apis/") || findResource(group, version, resource) !== undefined) return undefined;
  return remotesOf(server).find((one) => `${path}/`.startsWith(`/apis/${one.group}/${one.version}/`));
}
