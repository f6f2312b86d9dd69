/** Whose pods keep a drain from ending. */
import { sourceOf } from "../../scene/source";
import { works } from "../../scene/standing";
import { graceEndsAt } from "../../scene/true-time";
import { worst } from "../../scene/why/workload";
import { workloadOf } from "../../scene/workload-views";
import { complaintIn } from "../../shared/kubectl-drain";
import type { Pod } from "../../sim/api/types";
import type { Cluster } from "../../sim/cluster/cluster";
import type { Ground } from "../experiment";

/** It was told to end, has time left for that, and its kubelet will say when it has. */
function isInGrace(cluster: Cluster, pod: Pod): boolean {
  const { network, now } = cluster.kernel;
  const host = network.hosts.get(pod.spec.nodeName ?? "");
  return graceEndsAt(cluster, pod) > now && host !== undefined && works(host, "kubelet");
}

const workloadsWith = ({ recorded }: Cluster, is: (pod: Pod) => boolean): ReadonlySet<string> =>
  new Set([...recorded.pods.values()].filter(is).map((pod) => workloadOf(recorded, pod)));

/** Is a drain only slow? A budget may keep a pod until another one of the same workload has ended. */
export function waitsForGrace(cluster: Cluster, host: string, said: string): boolean {
  const ending = workloadsWith(cluster, (pod) => pod.spec.nodeName === host && isInGrace(cluster, pod));
  // A replacement that fits nowhere never frees the budget.
  const unplaced = workloadsWith(cluster, (pod) => !pod.spec.nodeName);
  const blockers = Object.keys(drainBlockers(cluster, host, said));
  return ending.size > 0 && blockers.every((id) => ending.has(id) && !unplaced.has(id));
}

/** Is a rollout only slow? These kinds make the new pod when the old one has ended. */
export const rollsAfterGrace = (cluster: Cluster, id: string): boolean =>
  /^(?:StatefulSet|DaemonSet)\//.test(id) && workloadsWith(cluster, (pod) => isInGrace(cluster, pod)).has(id);

/** @param said all of kubectl's errors @returns why, by the ids of workloads */
export function drainBlockers(
  cluster: Cluster,
  host: string,
  said: string,
): Readonly<Record<string, readonly Ground[]>> {
  const lines = [...new Set(said.split("\n"))].filter((line) => complaintIn(line) !== undefined);
  const source = sourceOf(cluster, undefined);
  const found: Record<string, readonly Ground[]> = {};
  for (const pod of cluster.recorded.pods.values()) {
    if (pod.spec.nodeName !== host) continue;
    const { namespace, name, deletionTimestamp } = pod.metadata;
    const id = workloadOf(cluster.recorded, pod);
    const text = lines.findLast(
      (line) =>
        line.includes(`"${name}" -n "${namespace}"`) ||
        line.split(/[\s,\]]/).includes(`${namespace}/${name}`),
    );
    if (deletionTimestamp !== undefined) {
      const reason = source && worst(source, [pod]).reasons[0];
      if (!isInGrace(cluster, pod))
        found[id] ??= reason === undefined ? [] : [{ key: "why", values: { reason } }];
    } else if (text !== undefined) found[id] = [{ key: "said", values: { text } }];
  }
  return found;
}
