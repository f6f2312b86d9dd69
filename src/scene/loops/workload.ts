/** Finds the stored objects that belong to one workload. */
import { at, textIn } from "../../shared/data/record";
import { compareText } from "../../shared/text/compare";
import { serviceOfSlice } from "../../kubernetes/api/kinds/endpoint-slice";
import { controllerOf, objectKey } from "../../kubernetes/api/objects/meta";
import { compileLabelMap } from "../../kubernetes/api/requests/selector";
import type {
  ApiObject,
  DaemonSet,
  Deployment,
  EndpointSlice,
  HorizontalPodAutoscaler,
  Job,
  Node,
  Pod,
  ReplicaSet,
  ReplicationController,
  Service,
  StatefulSet,
} from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import { hasSelector } from "../../cluster/diagnosis/service";
import { subjectsOf, versionsOf } from "../inspection/archive";
import { builtInKind, type StoredObjects } from "../objects/stored";
import { subjectOf } from "../source";

interface Kinds {
  readonly DaemonSet: DaemonSet;
  readonly Deployment: Deployment;
  readonly EndpointSlice: EndpointSlice;
  readonly HorizontalPodAutoscaler: HorizontalPodAutoscaler;
  readonly Job: Job;
  readonly Node: Node;
  readonly Pod: Pod;
  readonly ReplicaSet: ReplicaSet;
  readonly ReplicationController: ReplicationController;
  readonly Service: Service;
  readonly StatefulSet: StatefulSet;
}

export const hasKind = <K extends keyof Kinds>(
  object: ApiObject | undefined,
  kind: K,
): object is ApiObject & Kinds[K] => object?.kind === kind && builtInKind(object) === kind;

export interface Workload {
  readonly kind: string;
  /** `namespace/name`. */
  readonly key: string;
  /** Undefined if etcd has no such object. */
  readonly object: ApiObject | undefined;
  /** The UIDs of the workload and its ReplicaSets, including deleted ones, which a stale cache may still name. */
  readonly owners: ReadonlySet<string>;
  readonly autoscaler: HorizontalPodAutoscaler | undefined;
  readonly replicaSets: readonly ReplicaSet[];
  readonly pods: readonly Pod[];
  readonly schedulerName: string;
  readonly service: Service | undefined;
  readonly slices: readonly EndpointSlice[];
  readonly nodes: readonly Node[];
}

export const isHeadless = ({ spec }: Service): boolean => spec.clusterIP === "None";

function ownersOf(cluster: Cluster, object: ApiObject | undefined, time: number): Set<string> {
  const { uid, namespace } = object?.metadata ?? {};
  const owners = new Set(uid === undefined ? [] : [uid]);
  if (!hasKind(object, "Deployment")) return owners;
  const prefix = `replicasets/${namespace}/`;
  for (const subject of subjectsOf(cluster)) {
    if (!subject.startsWith(prefix)) continue;
    const set = versionsOf(cluster, subject).findLast((one) => one.at <= time && one.object)?.object;
    if (set && controllerOf(set)?.uid === uid) owners.add(set.metadata.uid ?? "");
  }
  return owners;
}

/** Among the Services that select the workload's pods, prefers one with an address, and then one of the same name. */
function serviceOf(services: readonly Service[], object: ApiObject | undefined): Service | undefined {
  const path = hasKind(object, "Pod") ? "metadata.labels" : "spec.template.metadata.labels";
  const labels = Object.fromEntries(
    Object.entries(at(object, path) ?? {}).map(([name, value]) => [name, String(value)]),
  );
  const rank = (one: Service): number =>
    2 * Number(isHeadless(one)) + Number(one.metadata.name !== object?.metadata.name);
  return services
    .filter((one) => hasSelector(one) && compileLabelMap(one.spec.selector).matches(labels))
    .sort((a, b) => rank(a) - rank(b) || byAge(a, b))[0];
}

/** Oldest first. The order of stored objects differs between the present and the past. */
const byAge = (a: ApiObject, b: ApiObject): number =>
  compareText(a.metadata.creationTimestamp ?? "", b.metadata.creationTimestamp ?? "") ||
  compareText(a.metadata.name ?? "", b.metadata.name ?? "");

export function workloadIn(cluster: Cluster, stored: StoredObjects, id: string, time: number): Workload {
  const [kind = "", namespace = "", name = ""] = id.split("/");
  const object = stored.get(subjectOf(kind, namespace, name));
  const all = [...stored.values()];
  const near = all.filter(({ metadata }) => metadata.namespace === namespace);
  const owners = ownersOf(cluster, object, time);
  const owned = near.filter((one) => owners.has(controllerOf(one)?.uid ?? "") || one === object).sort(byAge);
  const service = serviceOf(
    near.filter((one) => hasKind(one, "Service")),
    object,
  );
  const podSpec = at(object, kind === "Pod" ? "spec" : "spec.template.spec");
  return {
    kind,
    key: `${namespace}/${name}`,
    object,
    owners,
    autoscaler: near
      .filter((one) => hasKind(one, "HorizontalPodAutoscaler"))
      .sort(byAge)
      .find(({ spec: { scaleTargetRef: target } }) => target.kind === kind && target.name === name),
    replicaSets: owned.filter((one) => hasKind(one, "ReplicaSet")).filter((one) => one !== object),
    pods: owned.filter((one) => hasKind(one, "Pod")),
    schedulerName: textIn(podSpec, "schedulerName") || "default-scheduler",
    service,
    slices: near
      .filter((one) => hasKind(one, "EndpointSlice"))
      .filter((slice) => service && serviceOfSlice(slice) === objectKey(service)),
    nodes: all.filter((one) => hasKind(one, "Node")).sort(byAge),
  };
}
