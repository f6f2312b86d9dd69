import { POD_REJECTED } from "../../../../shared/kubernetes/messages";
import { hostPorts, NO_FREE_PORTS, portsConflict } from "../../../api/objects/host-ports";
import { matchesRequiredNodeAffinity } from "../../../api/objects/node-affinity";
import { specRequests, type Resources } from "../../../api/objects/pod-requests";
import { qosClass } from "../../../api/objects/qos";
import { SAFE_SYSCTLS } from "../../../api/objects/sysctls";
import { findUntolerated, toleratesAny } from "../../../api/objects/taints";
import type { Node, Pod } from "../../../api/types";
import { isCritical, isStatic } from "./pod-kind";

/** The reason and message for a rejected pod's status. */
export interface AdmissionRejection {
  readonly reason: string;
  readonly message: string;
}

/** The node state used for admission. */
export interface NodeAdmissionState {
  readonly allocatable: Resources;
  readonly maxPods: number;
  /** Undefined until the Node is first observed. */
  readonly node: Node | undefined;
  readonly memoryPressure: boolean;
  readonly diskPressure?: boolean;
  readonly isShuttingDown?: boolean;
  readonly unsafeSysctls?: readonly string[] | undefined;
}

/**
 * Returns the reason, if any, that a node cannot admit a pod alongside `others`
 * (`pkg/kubelet/lifecycle/predicate.go`, `pkg/kubelet/eviction/eviction_manager.go` Admit). Static and critical pods
 * are never rejected for lack of resources. Pass all pods with their allocated resources.
 */
export function checkPodAdmission(
  pod: Pod,
  others: readonly Pod[],
  nodeState: NodeAdmissionState,
): AdmissionRejection | undefined {
  if (nodeState.isShuttingDown === true)
    return { reason: "NodeShutdown", message: `${POD_REJECTED} as the node is shutting down.` };
  const allowed = [...Object.keys(SAFE_SYSCTLS), ...(nodeState.unsafeSysctls ?? [])];
  const forbidden = pod.spec.securityContext?.sysctls?.find(
    ({ name }) =>
      !allowed.some((one) => (one.endsWith("*") ? name.startsWith(one.slice(0, -1)) : name === one)),
  );
  if (forbidden !== undefined) {
    const message = `forbidden sysctl: "${forbidden.name}" not allowlisted`;
    return { reason: "SysctlForbidden", message };
  }
  const pressure = refuseUnderPressure(pod, nodeState);
  if (pressure !== undefined) return pressure;
  if (!isCritical(pod)) {
    const lacking = checkResourceFit(pod, others, nodeState);
    if (lacking !== undefined) return lacking;
  }
  const { node } = nodeState;
  if (node === undefined || isStatic(pod)) return undefined;
  if (!matchesRequiredNodeAffinity(pod.spec, node)) {
    return {
      reason: "NodeAffinity",
      message: AFFINITY,
    };
  }
  const ports = hostPorts(pod.spec);
  const clashes = ({ metadata, spec }: Pod): boolean =>
    metadata.uid !== pod.metadata.uid && portsConflict(ports, hostPorts(spec));
  if (ports.length > 0 && others.some(clashes))
    return { reason: "NodePorts", message: `Predicate NodePorts failed: ${NO_FREE_PORTS}` };
  const taint = findUntolerated(node.spec.taints, pod.spec.tolerations, ["NoExecute"]);
  if (taint === undefined) return undefined;
  const which = `{${taint.key}: ${taint.value ?? ""}}`;
  const message = `Predicate TaintToleration failed: node(s) had untolerated taint ${which}`;
  return { reason: "TaintToleration", message };
}

const AFFINITY = "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector";

/** Rejects a pod whose requests do not fit alongside `others`. */
export function checkResourceFit(
  pod: Pod,
  others: Iterable<Pod>,
  nodeState: NodeAdmissionState,
): AdmissionRejection | undefined {
  let count = 0;
  let cpu = 0;
  let memory = 0;
  for (const other of others) {
    if (other.metadata.uid === pod.metadata.uid) continue;
    count++;
    const used = specRequests(other.spec);
    cpu += used.cpuMilli;
    memory += used.memoryBytes;
  }
  const requests = specRequests(pod.spec);
  const { cpuMilli, memoryBytes } = nodeState.allocatable;
  if (count + 1 > nodeState.maxPods) return lack("pods", 1, count, nodeState.maxPods);
  if (requests.cpuMilli > 0 && cpu + requests.cpuMilli > cpuMilli)
    return lack("cpu", requests.cpuMilli, cpu, cpuMilli);
  if (requests.memoryBytes > 0 && memory + requests.memoryBytes > memoryBytes) {
    return lack("memory", requests.memoryBytes, memory, memoryBytes);
  }
  return undefined;
}

function lack(resource: string, requested: number, used: number, capacity: number): AdmissionRejection {
  const message =
    `Node didn't have enough resource: ${resource}, ` +
    `requested: ${requested}, used: ${used}, capacity: ${capacity}`;
  return { reason: `OutOf${resource}`, message };
}

const MEMORY_PRESSURE = { key: "node.kubernetes.io/memory-pressure", effect: "NoSchedule" } as const;

function refuseUnderPressure(pod: Pod, nodeState: NodeAdmissionState): AdmissionRejection | undefined {
  if (nodeState.diskPressure === true && !isCritical(pod)) {
    const conditions = `${nodeState.memoryPressure ? "MemoryPressure " : ""}DiskPressure`;
    return { reason: "Evicted", message: `The node had condition: [${conditions}]. ` };
  }
  if (!nodeState.memoryPressure || isCritical(pod) || qosClass(pod.spec) !== "BestEffort") return undefined;
  if (toleratesAny(pod.spec.tolerations, MEMORY_PRESSURE)) return undefined;
  return { reason: "Evicted", message: "The node had condition: [MemoryPressure]. " };
}
