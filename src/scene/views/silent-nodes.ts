/** Marks the machines that are cut off, and times the nodes whose heartbeats are missing. */
import type { Cluster } from "../../cluster/cluster";
import { ControllerManagerView } from "../../kubernetes/controllers/manager";
import { isHeartbeatOverdue } from "../../shared/contracts/heartbeat";
import type { HostView } from "../model/hosts";
import type { LinkView } from "../model/network";
import { hasQuorum, isEtcdFull, isProcessRunning, type ClusterHealth } from "../narration/cluster-health";

/** The leading controller manager, if it can change a Node. */
function actingManager({ kernel }: Cluster, health: ClusterHealth): ControllerManagerView | undefined {
  if (!hasQuorum(health) || !health.api || isEtcdFull(health)) return undefined;
  return health.mastersUp
    .map((name) => kernel.network.host(name))
    .filter((host) => isProcessRunning(host, "kube-controller-manager") && !health.cutOff.has(host.name))
    .map(({ processes }) => processes.get("kube-controller-manager")?.view)
    .filter((view) => view instanceof ControllerManagerView)
    .find(({ leading }) => leading);
}

const runsKubelet = ({ processes }: HostView): boolean =>
  processes.some(({ name, alive, frozen }) => name === "kubelet" && alive && !frozen);

/** The machines whose link to the API load balancer is cut. */
const withoutBalancer = (links: readonly LinkView[]): string[] =>
  links
    .filter(({ a, b, cutAB, cutBA }) => (cutAB || cutBA) && (a === "load-balancer" || b === "load-balancer"))
    .flatMap(({ a, b }) => [a, b]);

export function addSilentNodes(
  hosts: Map<string, HostView>,
  cluster: Cluster,
  health: ClusterHealth,
  links: readonly LinkView[],
): void {
  const unlinked = withoutBalancer(links);
  // A worker reaches the control plane only through the load balancer.
  const workers = unlinked.filter((id) => hosts.get(id)?.kind === "worker" && hosts.get(id)?.powered);
  for (const id of [...health.cutOff, ...workers]) {
    const host = hosts.get(id);
    if (host) hosts.set(id, { ...host, isCutOff: true });
  }
  const manager = actingManager(cluster, health);
  const grace = manager?.nodeMonitorGrace;
  if (!manager || grace === undefined) return;
  for (const host of hosts.values()) {
    const { id, node, isCutOff } = host;
    if (node?.word !== "Ready") continue;
    const hasNoApi = isCutOff === true && unlinked.includes(id);
    const isSilent = hasNoApi || !runsKubelet(host) || isHeartbeatOverdue(node, cluster.kernel.now);
    const end = isSilent ? manager.silentAt(id) : undefined;
    if (end === undefined) continue;
    const timers = [{ name: "node-monitor-grace-period", start: end - grace, end }];
    hosts.set(id, { ...host, node: { ...node, timers } });
  }
}
