/** Whose pods keep a drain from ending. */
import { sourceOf } from "../../scene/source";
import { works } from "../../scene/standing";
import { worst } from "../../scene/why/workload";
import { workloadOf } from "../../scene/workload-views";
import { complaintIn } from "../../shared/kubectl-drain";
import { parseTime } from "../../sim/api/notation/time";
import type { Pod } from "../../sim/api/types";
import type { Cluster } from "../../sim/cluster/cluster";
import type { Ground } from "../experiment";

/** It was told to end, has time left for that, and its kubelet will say when it has. */
function isInGrace({ kernel }: Cluster, { metadata, spec }: Pod): boolean {
  const host = kernel.network.hosts.get(spec.nodeName ?? "");
  const end = metadata.deletionTimestamp;
  return end !== undefined && parseTime(end) > kernel.now && host !== undefined && works(host, "kubelet");
}

/** Is a drain only slow? A budget may keep a pod until another one of the same workload has ended. */
export function waitsForGrace(cluster: Cluster, host: string, said: string): boolean {
  const ending = [...cluster.recorded.pods.values()]
    .filter((pod) => pod.spec.nodeName === host && isInGrace(cluster, pod))
    .map((pod) => workloadOf(cluster.recorded, pod));
  return (
    ending.length > 0 && Object.keys(drainBlockers(cluster, host, said)).every((id) => ending.includes(id))
  );
}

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
