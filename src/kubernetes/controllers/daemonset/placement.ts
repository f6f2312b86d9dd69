/**
 * Selects a DaemonSet's nodes and builds their pod specs (`pkg/controller/daemon/daemon_controller.go`
 * NodeShouldRunDaemonPod, `util/daemonset_util.go`).
 */
import { matchesRequiredNodeAffinity } from "../../api/objects/node-affinity";
import { toleratesAll } from "../../api/objects/taints";
import type { DaemonSet, Node, Pod, PodSpec, Toleration } from "../../api/types";

function toleration(key: string, effect: string): Toleration {
  return { key, operator: "Exists", effect };
}

/** Tolerations added to every daemon pod. */
const ALWAYS: readonly Toleration[] = [
  toleration("node.kubernetes.io/not-ready", "NoExecute"),
  toleration("node.kubernetes.io/unreachable", "NoExecute"),
  toleration("node.kubernetes.io/disk-pressure", "NoSchedule"),
  toleration("node.kubernetes.io/memory-pressure", "NoSchedule"),
  toleration("node.kubernetes.io/pid-pressure", "NoSchedule"),
  toleration("node.kubernetes.io/unschedulable", "NoSchedule"),
];
const ON_HOST_NETWORK = toleration("node.kubernetes.io/network-unavailable", "NoSchedule");

/** Merges the default daemon tolerations into the template's. */
export function daemonTolerations(spec: PodSpec): Toleration[] {
  const added = spec.hostNetwork === true ? [...ALWAYS, ON_HOST_NETWORK] : ALWAYS;
  const kept = (spec.tolerations ?? []).filter(
    (own) => !added.some((t) => t.key === own.key && t.effect === own.effect && t.operator === own.operator),
  );
  return [...kept, ...added];
}

/** Builds a pod spec pinned to one node by affinity. The scheduler still binds it. */
export function daemonPodSpec(spec: PodSpec, node: string): PodSpec {
  const only = { matchFields: [{ key: "metadata.name", operator: "In", values: [node] }] };
  const required = { nodeSelectorTerms: [only] };
  const nodeAffinity = {
    ...spec.affinity?.nodeAffinity,
    requiredDuringSchedulingIgnoredDuringExecution: required,
  };
  return { ...spec, affinity: { ...spec.affinity, nodeAffinity }, tolerations: daemonTolerations(spec) };
}

/** The node that a daemon pod targets, bound or not; `""` if it names none. */
export function targetNode(pod: Pod): string {
  if (pod.spec.nodeName !== undefined && pod.spec.nodeName !== "") return pod.spec.nodeName;
  const required = pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  for (const term of required?.nodeSelectorTerms ?? []) {
    for (const { key, operator, values } of term.matchFields ?? []) {
      if (key === "metadata.name" && operator === "In" && values?.length === 1) return values[0] ?? "";
    }
  }
  return "";
}

/** Whether a daemon pod should be scheduled to a node, and whether it should continue running there. */
export interface Placement {
  readonly run: boolean;
  readonly stay: boolean;
}

const NEITHER: Placement = { run: false, stay: false };

export function placement(set: DaemonSet, node: Node): Placement {
  const spec = set.spec.template.spec;
  if (spec === undefined) return NEITHER;
  if (spec.nodeName !== undefined && spec.nodeName !== "" && spec.nodeName !== node.metadata.name) {
    return NEITHER;
  }
  if (!matchesRequiredNodeAffinity(spec, node)) return NEITHER;
  const taints = node.spec.taints ?? [];
  if (taints.length === 0) return { run: true, stay: true };
  const tolerations = daemonTolerations(spec);
  if (toleratesAll(taints, tolerations, ["NoSchedule", "NoExecute"])) return { run: true, stay: true };
  return { run: false, stay: toleratesAll(taints, tolerations, ["NoExecute"]) };
}
