/** The effective failover timers, which control plane flags can override. */
import type { Toleration } from "../kubernetes/api/types";
import type { Cluster } from "../cluster/cluster";
import type { Recorded } from "../cluster/recorded";
import { ControllerManagerView } from "../kubernetes/controllers/manager";
import { MONITOR_GRACE } from "../kubernetes/controllers/nodes/node-health";
import type { Micros } from "../machine/kernel/time";
import type { CaptionView } from "./model/captions";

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

/** Adds the shortest toleration of a node's pods to the caption about its NoExecute taint. */
export function withToleration(
  caption: CaptionView | undefined,
  { nodes, pods }: Recorded,
): CaptionView | undefined {
  if (caption?.key !== "node-tainted") return caption;
  const { host } = caption.values;
  const taint = nodes.get(host)?.spec.taints?.find(({ effect }) => effect === "NoExecute");
  if (taint === undefined) return caption;
  const limits = [...pods.values()]
    .filter(({ spec }) => spec.nodeName === host)
    .flatMap(({ spec }) => noExecuteToleration(taint.key, spec.tolerations)?.tolerationSeconds ?? []);
  return limits.length === 0
    ? caption
    : { ...caption, values: { host, seconds: Math.max(0, Math.min(...limits)) } };
}
