/** Finds the workloads whose pods block a drain. */
import { isMachinePart } from "../../../scene/views/machine-part";
import { sourceOf } from "../../../scene/source";
import { isProcessRunning } from "../../../scene/narration/cluster-health";
import { graceEndsAt } from "../../../scene/true-time";
import { mostAffectedPod } from "../../../scene/why/workload";
import { workloadOf } from "../../../cluster/diagnosis/workload";
import { controllerOf, isPodTerminal } from "../../../kubernetes/api/objects/meta";
import type { Pod } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import type { FindingReason } from "../experiment";
import { hasFailed, type CommandLog, type ShellRun } from "./command-log";

export type DrainLog = Pick<CommandLog, "refusedEvictions"> & { readonly lines: readonly ShellRun[] };

/** True if the pod is terminating within its grace period, and its kubelet is up to report the end. */
function isInGrace(cluster: Cluster, pod: Pod): boolean {
  const { network, now } = cluster.kernel;
  const host = network.hosts.get(pod.spec.nodeName ?? "");
  return graceEndsAt(cluster, pod) > now && host !== undefined && isProcessRunning(host, "kubelet");
}

const workloadsWith = ({ recorded }: Cluster, is: (pod: Pod) => boolean): ReadonlySet<string> =>
  new Set([...recorded.pods.values()].filter(is).map((pod) => workloadOf(recorded, pod)));

/** True if a drain is merely slow. A budget may hold a pod until another of the same workload has terminated. */
export function drainWaitsForGrace(cluster: Cluster, host: string, log: DrainLog): boolean {
  const ending = workloadsWith(cluster, (pod) => pod.spec.nodeName === host && isInGrace(cluster, pod));
  // An unschedulable replacement never frees the budget.
  const unplaced = workloadsWith(cluster, (pod) => !pod.spec.nodeName);
  const blockers = Object.keys(drainBlockers(cluster, host, log));
  return ending.size > 0 && blockers.every((id) => ending.has(id) && !unplaced.has(id));
}

/** True if a rollout is merely slow: these kinds create the new pod only after the old one has terminated. */
export const rolloutWaitsForGrace = (cluster: Cluster, id: string): boolean =>
  /^(?:StatefulSet|DaemonSet)\//.test(id) && workloadsWith(cluster, (pod) => isInGrace(cluster, pod)).has(id);

/** True for an unmanaged pod, which makes `kubectl drain` refuse to start without --force. */
function isUnmanaged({ recorded }: Cluster, pod: Pod): boolean {
  if (isPodTerminal(pod) || isMachinePart(pod)) return false;
  const owner = controllerOf(pod);
  if (owner?.kind !== "DaemonSet") return owner === undefined;
  return recorded.daemonSets.get(`${pod.metadata.namespace}/${owner.name}`) === undefined;
}

/** The message with which kubectl or the API refused to evict a pod; undefined if neither did. */
export function evictionRefusal(
  cluster: Cluster,
  pod: Pod,
  { lines, refusedEvictions }: DrainLog,
): string | undefined {
  const { namespace, name, uid, deletionTimestamp } = pod.metadata;
  if (deletionTimestamp !== undefined) return undefined;
  const key = `${namespace}/${name}`;
  const evicting = lines.find(({ pods }) => pods.get(key) === uid);
  if (evicting !== undefined) return refusedEvictions.get(key) ?? evicting.lastError;
  if (!isUnmanaged(cluster, pod) || !cluster.recorded.nodes.get(pod.spec.nodeName ?? "")?.spec.unschedulable)
    return undefined;
  return lines.find((line) => hasFailed(line) && line.pods.size === 0)?.lastError;
}

/** Returns the reasons that block the drain, by workload id. */
export function drainBlockers(
  cluster: Cluster,
  host: string,
  log: DrainLog,
): Readonly<Record<string, readonly FindingReason[]>> {
  const source = sourceOf(cluster, undefined);
  const found: Record<string, readonly FindingReason[]> = {};
  for (const pod of cluster.recorded.pods.values()) {
    if (pod.spec.nodeName !== host) continue;
    const id = workloadOf(cluster.recorded, pod);
    const text = evictionRefusal(cluster, pod, log);
    if (pod.metadata.deletionTimestamp !== undefined) {
      const reason = source && mostAffectedPod(source, [pod]).reasons[0];
      if (!isInGrace(cluster, pod))
        found[id] ??= reason === undefined ? [] : [{ key: "why", values: { reason } }];
    } else if (text !== undefined) found[id] = [{ key: "said", values: { text } }];
  }
  return found;
}
