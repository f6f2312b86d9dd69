/** Adds to each autoscaled workload what metrics-server last measured for its pods. */
import type { Cluster } from "../../cluster/cluster";
import { isDeleting } from "../../kubernetes/api/objects/meta";
import { specRequests } from "../../kubernetes/api/objects/pod-requests";
import { lastScrapes } from "../../kubernetes/node/metrics-server/usage-store";
import type { WorkloadView } from "../model/workloads";

export function addPodCpu({ kernel, recorded }: Cluster, workloads: WorkloadView[]): void {
  const scrape = lastScrapes.get(kernel);
  if (recorded.horizontalPodAutoscalers.size === 0 || !scrape?.process.alive) return;
  const entryOf = (uid: string): [uid: string, percent: number][] => {
    const pod = recorded.podByUid(uid);
    const usage = pod && scrape.store.pod(pod.metadata.namespace, pod.metadata.name);
    const requested = usage && !isDeleting(pod) ? specRequests(pod.spec).cpuMilli : 0;
    if (!usage || requested === 0) return [];
    // The autoscaler rounds each container up to whole millicores.
    const used = [...usage.values()].reduce((sum, { nanoCores }) => sum + Math.ceil(nanoCores / 1e6), 0);
    return [[uid, Math.floor((100 * used) / requested)]];
  };
  for (const [index, workload] of workloads.entries()) {
    const { autoscaler, pods } = workload;
    if (!autoscaler?.cpu) continue;
    const entries = pods.flatMap(entryOf);
    // The status follows only after the scale, so its usage would contradict the calculation that caused it.
    const isMeasured = autoscaler.cpu.usage !== undefined && entries.length > 0;
    const usage = Math.floor(entries.reduce((sum, [, percent]) => sum + percent, 0) / entries.length);
    const cpu = isMeasured ? { ...autoscaler.cpu, usage } : autoscaler.cpu;
    workloads[index] = {
      ...workload,
      autoscaler: { ...autoscaler, cpu, podCpu: Object.fromEntries(entries) },
    };
  }
}
