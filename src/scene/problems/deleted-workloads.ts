/** Remembers the deleted workloads, whose Services select no pods although their selectors are right. */
import type { Cluster } from "../../cluster/cluster";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import type { ApiObject, Service } from "../../kubernetes/api/types";
import { at, isRecord } from "../../shared/data/record";

interface DeletedWorkload {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly labels: Readonly<Record<string, unknown>>;
}

export const WORKLOAD_KINDS: ReadonlySet<string> = new Set([
  "Deployment",
  "StatefulSet",
  "DaemonSet",
  "ReplicaSet",
  "Pod",
]);
const MAX_REMEMBERED = 200;

const records = new WeakMap<Cluster, { readonly lastFact: number; readonly all: DeletedWorkload[] }>();

const isSame = ({ kind, namespace, name }: DeletedWorkload, object: ApiObject): boolean =>
  kind === object.kind && namespace === object.metadata.namespace && name === object.metadata.name;

/** Old facts drop their objects, so each is read once. */
function deletedWorkloads(cluster: Cluster): readonly DeletedWorkload[] {
  const { trace } = cluster.kernel;
  const { lastFact = 0, all = [] } = records.get(cluster) ?? {};
  for (const fact of trace.factsAfter(lastFact)) {
    const { prev, next } = fact.kind === "object" ? fact.data : {};
    // A workload that was created again is judged by its new labels.
    const known = next && !prev ? all.findIndex((one) => isSame(one, next)) : -1;
    if (known >= 0) all.splice(known, 1);
    const object = next ? undefined : prev;
    if (!object || !WORKLOAD_KINDS.has(object.kind) || controllerOf(object)) continue;
    const labels = at(object, `${object.kind === "Pod" ? "" : "spec.template."}metadata.labels`);
    const { namespace, name = "" } = object.metadata;
    all.push({ kind: object.kind, namespace, name, labels: isRecord(labels) ? labels : {} });
  }
  records.set(cluster, { lastFact: trace.lastFact, all: all.slice(-MAX_REMEMBERED) });
  return all;
}

/** The last deleted workload whose pods the Service would select. */
export function deletedWorkloadOf(
  cluster: Cluster,
  { metadata, spec }: Service,
): DeletedWorkload | undefined {
  const selector = Object.entries(spec.selector ?? {});
  return deletedWorkloads(cluster).findLast(
    ({ namespace, labels }) =>
      namespace === metadata.namespace && selector.every(([key, value]) => labels[key] === value),
  );
}
