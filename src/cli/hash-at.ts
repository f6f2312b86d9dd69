import { Cluster } from "../engine/lazy/whole";
import { reportFault } from "../app/worker/report-fault";
import type { ClusterConfig } from "../cluster/commands";

/**
 * Runs a cluster without user actions.
 * @returns its hash at `time` (µs)
 */
export function hashAt(config: ClusterConfig, time: number): string {
  const cluster = new Cluster(config, { onFault: reportFault });
  cluster.kernel.runUntil(time);
  return cluster.hash();
}
