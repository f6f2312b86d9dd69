/** Whose pods keep a drain from ending. */
import { sourceOf } from "../../scene/source";
import { worst } from "../../scene/why/workload";
import { workloadOf } from "../../scene/workload-views";
import { complaintIn } from "../../shared/kubectl-drain";
import type { Cluster } from "../../sim/cluster/cluster";
import type { Ground } from "../experiment";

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
      found[id] ??= reason === undefined ? [] : [{ key: "why", values: { reason } }];
    } else if (text !== undefined) found[id] = [{ key: "said", values: { text } }];
  }
  return found;
}
