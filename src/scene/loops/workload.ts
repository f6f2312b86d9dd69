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
  /** The UIDs of the workload and its ReplicaSets, including former ones, which a stale cache may still name. */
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

/** Each object that has had a name up to a time, by UID, in its last retained version. */
function incarnationsOf(cluster: Cluster, subject: string, time: number): Map<string, ApiObject> {
  const objects = new Map<string, ApiObject>();
  for (const { at, object } of versionsOf(cluster, subject))
    if (at <= time && object) objects.set(object.metadata.uid ?? "", object);
  return objects;
}

/** A namespace's ReplicaSets up to a time, including deleted ones. */
const replicaSetsUpTo = (cluster: Cluster, namespace: string, time: number): ApiObject[] =>
  subjectsOf(cluster)
    .filter((subject) => subject.startsWith(`replicasets/${namespace}/`))
    .flatMap((subject) => [...incarnationsOf(cluster, subject, time).values()]);

/** The UIDs, and those of the ReplicaSets that they control. */
function withControlled(uids: readonly string[], sets: readonly ApiObject[]): Set<string> {
  const controlled = sets.filter((set) => uids.includes(controllerOf(set)?.uid ?? ""));
  return new Set([...uids, ...controlled.map(({ metadata }) => metadata.uid ?? "")]);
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
  const subject = subjectOf(kind, namespace, name);
  const object = stored.get(subject);
  const all = [...stored.values()];
  const near = all.filter(({ metadata }) => metadata.namespace === namespace);
  const sets = kind === "Deployment" ? replicaSetsUpTo(cluster, namespace, time) : [];
  const uids = object?.metadata.uid === undefined ? [] : [object.metadata.uid];
  const owners = withControlled([...uids, ...incarnationsOf(cluster, subject, time).keys()], sets);
  const current = withControlled(uids, sets);
  const owned = near.filter((one) => current.has(controllerOf(one)?.uid ?? "") || one === object).sort(byAge);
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
