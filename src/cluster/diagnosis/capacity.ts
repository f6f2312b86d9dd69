/** The rules for a pod whose requests fit no node. */
import { milliValue, value } from "../../kubernetes/api/notation/quantity";
import { isPodTerminal } from "../../kubernetes/api/objects/meta";
import { podRequests } from "../../kubernetes/api/objects/pod-requests";
import type { Node, Pod, PodSpec } from "../../kubernetes/api/types";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import type { Recorded } from "../recorded";
import type { Diagnosis, Shortage } from "./diagnosis";
import { containerPaths } from "./evidence";
import { podField } from "./fields";
import { templatesOf } from "./templates";
import { templateOwnerOf } from "./workload";
import { LAST_APPLIED } from "../../kubernetes/api/fields/last-applied";
import { readJson } from "../../shared/data/read-json";
import { at, recordsIn } from "../../shared/data/record";

type Resource = Shortage["resource"];

const requestOf = (pod: Pod, resource: Resource): number =>
  podRequests(pod)[resource === "cpu" ? "cpuMilli" : "memoryBytes"];

/** The resource for which even the node with the most free capacity is too small. */
export function shortageOf(pod: Pod, nodes: readonly Node[], pods: readonly Pod[]): Shortage | undefined {
  const byNode = Map.groupBy(pods, (one) => (isPodTerminal(one) ? undefined : one.spec.nodeName));
  for (const resource of ["cpu", "memory"] as const) {
    const [best] = nodes
      .map(({ metadata: { name: node }, status }) => {
        const allocatable = (resource === "cpu" ? milliValue : value)(status.allocatable?.[resource] ?? "0");
        const free = (byNode.get(node) ?? []).reduce(
          (left, one) => left - requestOf(one, resource),
          allocatable,
        );
        return { node, free: Math.max(0, free) };
      })
      .toSorted((a, b) => b.free - a.free);
    const needs = requestOf(pod, resource);
    if (best && best.free < needs) return { resource, needs, ...best };
  }
  return undefined;
}

/** A bare pod has no template, so only its applied manifest shows that a request was copied from the limit. */
function wasDefaulted({ metadata }: Pod, container: string, resource: string): boolean {
  const applied = readJson(metadata.annotations?.[LAST_APPLIED] ?? "null");
  const [list, index] = container.split(/[[\]]/);
  const written = recordsIn(at(applied, `spec.${list}`))[Number(index)];
  return (
    at(written, `resources.limits.${resource}`) !== undefined &&
    at(written, `resources.requests.${resource}`) === undefined
  );
}

/** The path of the largest request as its template writes it: a limit without a request becomes the request. */
export function requestPath(
  objects: Recorded,
  pod: Pod,
  resource: string,
): { readonly path: string; readonly isLimit: boolean } {
  const { id } = templateOwnerOf(objects, pod);
  const spec: PodSpec = templatesOf(objects).find((one) => one.id === id)?.spec ?? pod.spec;
  const parts = [[spec, ""] as const, ...containerPaths(spec)].flatMap(([{ resources }, own]) => {
    const list =
      resources?.requests?.[resource] === undefined || wasDefaulted(pod, own, resource)
        ? "limits"
        : "requests";
    const amount = resources?.[list]?.[resource];
    const path = `${own && `${own}.`}resources.${list}.${resource}`;
    return amount === undefined ? [] : { path, isLimit: list === "limits", amount: milliValue(amount) };
  });
  const [largest] = parts.toSorted((a, b) => b.amount - a.amount);
  return largest ?? { path: `containers[0].resources.requests.${resource}`, isLimit: false };
}

/** @param nodes those on which the pod may run */
export function diagnoseCapacity(objects: Recorded, pod: Pod, nodes: readonly Node[]): Diagnosis | undefined {
  const names = new Set(nodes.map(({ metadata }) => metadata.name));
  const pods = [...objects.pods.values()].filter(
    (one) => names.has(one.spec.nodeName ?? "") && !isPodTerminal(one),
  );
  const shortage = shortageOf(pod, nodes, pods);
  if (shortage === undefined) return undefined;
  const { resource, needs } = shortage;
  const { path, isLimit } = requestPath(objects, pod, resource);
  const own = podField(objects, pod, path);
  const [larger] = pods
    .filter(
      (one) => (one.spec.priority ?? 0) > (pod.spec.priority ?? 0) && !isInSystemNamespace(one.metadata),
    )
    .filter((one) => requestOf(one, resource) > needs)
    .toSorted((a, b) => requestOf(b, resource) - requestOf(a, resource));
  if (!larger) return { key: "too-big", values: { ...shortage, ...(isLimit && { isLimit }) }, check: own };
  const check = podField(objects, larger, requestPath(objects, larger, resource).path);
  return { key: "higher-priority", values: { name: check.name, resource }, check, observedAt: own };
}
