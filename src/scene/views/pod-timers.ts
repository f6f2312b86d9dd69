import { formatTime, parseTime } from "../../shared/time/time";
import { findCondition, isPodReady } from "../../kubernetes/api/objects/meta";
import type { Node, Pod } from "../../kubernetes/api/types";
import { NOT_READY, UNREACHABLE } from "../../kubernetes/controllers/nodes/condition-taints";
import { SECOND } from "../../machine/kernel/time";
import type { Cluster } from "../../cluster/cluster";
import type { KubeletView } from "../../kubernetes/node/kubelet/view";
import { writtenAt } from "../true-time";
import type { TimerView } from "../model/timers";
import { hostUid } from "../../cluster/observation/kubelet-view";

const NO_TIMERS: readonly TimerView[] = [];

/** The timers that a pod waits for. */
export function podTimers(
  cluster: Cluster,
  pod: Pod,
  node: Node | undefined,
  kubelet: KubeletView | undefined,
): readonly TimerView[] {
  let timers: TimerView[] | undefined;
  const deletion = pod.metadata.deletionTimestamp;
  if (deletion !== undefined) {
    const end = parseTime(deletion);
    const grace = (pod.metadata.deletionGracePeriodSeconds ?? 0) * SECOND;
    timers = [{ name: "termination grace period", start: end - grace, end }];
  } else if (node?.spec.taints !== undefined) {
    const t = evictionTimer(pod, node);
    if (t !== undefined) timers = [t];
  }
  timers = timers?.map(({ name, start, end }) => {
    const at =
      (deletion === undefined
        ? node && writtenAt(cluster, node, "timeAdded", formatTime(start))
        : writtenAt(cluster, pod, "deletionTimestamp", deletion)) ?? start;
    return { name, start: at, end: at + end - start };
  });
  const backoffs = kubelet === undefined ? NO_TIMERS : backoffTimers(pod, kubelet);
  return backoffs.length > 0 ? [...(timers ?? []), ...backoffs] : (timers ?? NO_TIMERS);
}

/** The kubelet's back-off timers for the pod. They start before the pod's status names the back-off. */
function backoffTimers(pod: Pod, kubelet: KubeletView): readonly TimerView[] {
  if (isPodReady(pod)) return NO_TIMERS;
  const timers = kubelet.pod(hostUid(pod))?.timers ?? [];
  return timers
    .filter((t) => t.kind !== "termination grace")
    .map(({ kind, ...timer }) => ({ name: kind, ...timer }));
}

/** When the taint-eviction controller will delete the pod: the shortest toleration of a NoExecute taint. */
export function evictionTimer(pod: Pod, node: Node): TimerView | undefined {
  const isReady = findCondition(node.status.conditions, "Ready")?.status === "True";
  let best: TimerView | undefined;
  for (const taint of node.spec.taints ?? []) {
    // The node lifecycle controller is about to remove this taint.
    if (isReady && (taint.key === NOT_READY || taint.key === UNREACHABLE)) continue;
    if (taint.effect !== "NoExecute" || taint.timeAdded === undefined) continue;
    for (const t of pod.spec.tolerations ?? []) {
      if (t.key !== taint.key || t.tolerationSeconds === undefined) continue;
      const start = parseTime(taint.timeAdded);
      const end = start + t.tolerationSeconds * SECOND;
      if (best === undefined || end < best.end) best = { name: "toleration", start, end };
    }
  }
  return best;
}
