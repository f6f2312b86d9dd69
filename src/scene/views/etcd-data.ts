/** Compares each etcd member's own copy of the workloads with the newest one. */
import type { Cluster } from "../../cluster/cluster";
import type { Recorded, RecordedTable } from "../../cluster/recorded";
import type { ApiObject } from "../../kubernetes/api/types";
import type { EtcdView } from "../../kubernetes/etcd/view";
import type { EtcdDataView, HostView } from "../model/hosts";
import type { WorkloadView } from "../model/workloads";

type Scalable = ApiObject & { readonly spec: { readonly replicas?: number } };

function tableOf(recorded: Recorded, kind: string): Pick<RecordedTable<Scalable>, "getFrom"> | undefined {
  switch (kind) {
    case "Deployment":
      return recorded.deployments;
    case "StatefulSet":
      return recorded.statefulSets;
    case "ReplicaSet":
      return recorded.replicaSets;
    case "ReplicationController":
      return recorded.replicationControllers;
    default:
      return undefined;
  }
}

function staleReplicasOf(
  recorded: Recorded,
  member: EtcdView,
  workloads: readonly WorkloadView[],
): EtcdDataView["staleReplicas"] {
  const stale: Record<string, number | null> = {};
  for (const { id, kind, namespace, name, want } of workloads) {
    const table = tableOf(recorded, kind);
    const copy = table?.getFrom(member, `${namespace}/${name}`);
    const replicas = copy ? (copy.spec.replicas ?? 1) : null;
    if (table && replicas !== want) stale[id] = replicas;
  }
  return stale;
}

/** A follower applies an entry a moment after the leader, but has it in its log before. */
const hasLogOf = (member: EtcdView, isRunning: boolean, newest: EtcdView): boolean =>
  member.clusterId === newest.clusterId &&
  (isRunning ? member.appended : member.durable) >= newest.applied &&
  member.termAt(newest.applied) === newest.termAt(newest.applied);

export function addEtcdData(
  hosts: Map<string, HostView>,
  { recorded, kernel }: Cluster,
  workloads: readonly WorkloadView[],
): void {
  const members = new Map<HostView, EtcdView>();
  for (const view of hosts.values()) {
    const member = view.kind === "master" && recorded.dataOf(kernel.network.host(view.id));
    if (member) members.set(view, member);
  }
  const newest = [...members.values()].find(({ revision }) => revision === recorded.revision);
  for (const [view, member] of members) {
    const isCurrent =
      member === newest || (newest !== undefined && hasLogOf(member, view.etcd !== undefined, newest));
    const staleReplicas = isCurrent ? {} : staleReplicasOf(recorded, member, workloads);
    hosts.set(view.id, { ...view, etcdData: { isCurrent, staleReplicas } });
  }
}
