/** The effective failover timers, which control plane flags can override. */
import type { Toleration } from "../kubernetes/api/types";
import type { Cluster } from "../cluster/cluster";
import { ControllerManagerView } from "../kubernetes/controllers/manager";
import { MONITOR_GRACE } from "../kubernetes/controllers/nodes/node-health";
import type { Micros } from "../machine/kernel/time";

/**
 * The node monitor grace period of the leading controller manager, or else of a standby. Returns undefined if the node
 * lifecycle controller is disabled.
 */
export function nodeMonitorGrace({ kernel }: Cluster): Micros | undefined {
  let manager: ControllerManagerView | undefined;
  for (const host of kernel.network.hosts.values()) {
    const view = host.processes.get("kube-controller-manager")?.view;
    if (view instanceof ControllerManagerView && manager?.leading !== true) manager = view;
  }
  return manager === undefined ? MONITOR_GRACE : manager.nodeMonitorGrace;
}

export const noExecuteToleration = (
  taint: string,
  tolerations: readonly Toleration[] = [],
): Toleration | undefined =>
  tolerations.find(({ key = taint, effect }) => key === taint && effect !== "NoSchedule");
