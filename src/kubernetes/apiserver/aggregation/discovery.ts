/** Adds aggregated APIs to the discovery documents (kube-aggregator `pkg/apiserver/handler_{apis,discovery}.go`). */
import { textIn } from "../../../shared/data/record";
import { digest } from "../../api/notation/digest";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import { defineResource, type ResourceDefinition } from "../../api/resource";
import { unlessKnown } from "../discovery/discovery";
import { compareVersions } from "../discovery/groups";
import { METRICS, remotesOf, type Remote } from "../http/aggregator";
import { reply } from "../http/reply";
import type { Server } from "../server";
import { findingOf } from "./availability";

const { group: metrics, version: beta } = METRICS;
/** The metrics resources are known before metrics-server has been probed. */
const OF_METRICS: readonly ResourceDefinition[] = [
  { resource: "nodes", kind: "NodeMetrics", namespaced: false },
  { resource: "pods", kind: "PodMetrics", namespaced: true },
].map((one) => defineResource({ ...one, group: metrics, version: beta, verbs: ["get", "list"] }));

const isAvailable = (server: Server, remote: Remote): boolean =>
  findingOf(server, remote).condition.status === "True";

/** Groups APIServices by API group, highest priority first. */
function byGroup(remotes: readonly Remote[]): [string, Remote[]][] {
  const sorted = remotes.toSorted(
    (a, b) =>
      (b.groupPriorityMinimum ?? 0) - (a.groupPriorityMinimum ?? 0) ||
      (b.versionPriority ?? 0) - (a.versionPriority ?? 0) ||
      compareVersions(a.version ?? "", b.version ?? ""),
  );
  const groups = new Set(sorted.map(({ group = "" }) => group));
  return [...groups].map((name) => [name, sorted.filter(({ group }) => group === name)]);
}

function apiGroup([name, remotes]: [string, Remote[]]): object {
  const versions = remotes.map(({ version }) => ({ groupVersion: `${name}/${version}`, version }));
  return { name, versions, preferredVersion: versions[0] };
}

/** In the form of `apidiscovery.k8s.io/v2`. */
function versionEntry(server: Server, remote: Remote): object {
  const { group, version } = remote;
  if (!isAvailable(server, remote)) return { version, resources: [], freshness: "Stale" };
  const known = group === metrics ? OF_METRICS.map((def) => ({ ...def, name: def.resource })) : [];
  const advertised: readonly Record<string, unknown>[] = findingOf(server, remote).resources ?? known;
  const resources = advertised
    .filter((one) => !textIn(one, "name").includes("/"))
    .map(({ name, kind, namespaced, singularName = "", verbs }) => ({
      resource: name,
      responseKind: { group, version, kind },
      scope: namespaced === true ? "Namespaced" : "Cluster",
      singularResource: singularName,
      verbs,
    }));
  return { version, resources, freshness: "Current" };
}

/** The discovery response, in either format, with aggregated groups added. `serveLocal` handles the local groups. */
export function withRemotes(
  server: Server,
  request: ApiRequest,
  serveLocal: (request: ApiRequest) => ApiResponse | undefined,
): ApiResponse | undefined {
  // Omit backends that are not API servers, such as stubs, which would make every client report errors.
  const remotes = remotesOf(server).filter((one) => findingOf(server, one).isPage !== true);
  const groups = byGroup(remotes);
  if (request.path !== "/apis" || groups.length === 0) {
    const requestedGroup = groups.find(([name]) => request.path.replace(/\/$/, "") === `/apis/${name}`);
    return (
      serveLocal(request) ??
      (requestedGroup && reply(200, { kind: "APIGroup", apiVersion: "v1", ...apiGroup(requestedGroup) }))
    );
  }
  const { "if-none-match": _known, ...headers } = request.headers;
  const response = serveLocal({ ...request, headers });
  if (response === undefined) return undefined;
  const list = response.body as { readonly groups?: unknown[]; readonly items?: unknown[] };
  if (list.groups !== undefined) {
    // An unavailable group would break clients that run discovery group by group.
    const available = byGroup(remotes.filter((one) => isAvailable(server, one)));
    return { ...response, body: { ...list, groups: [...list.groups, ...available.map(apiGroup)] } };
  }
  const more = groups.map(([name, all]) => ({
    metadata: { name },
    versions: all.map((one) => versionEntry(server, one)),
  }));
  const etag = `"${digest(JSON.stringify([response.headers["etag"], more]))}"`;
  const body = { ...list, items: [...(list.items ?? []), ...more] };
  return unlessKnown({ status: 200, headers: { ...response.headers, etag }, body }, request.headers);
}

/** Memoizes the extended resource list, because OpenAPI documents are cached by list reference. */
const described = new WeakMap<readonly ResourceDefinition[], readonly ResourceDefinition[]>();

/** The resources to publish in OpenAPI: local ones, plus metrics while available. */
export function describedResources(server: Server): readonly ResourceDefinition[] {
  const own = server.served.all();
  if (!remotesOf(server).some((one) => one.group === metrics && isAvailable(server, one))) return own;
  const known = described.get(own) ?? [...own, ...OF_METRICS];
  described.set(own, known);
  return known;
}
