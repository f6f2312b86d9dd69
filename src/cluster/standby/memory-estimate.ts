import type { Cluster } from "../cluster";

/** Recent facts keep their object versions. Older ones leave Events and log entries, until those expire. */
const RECENT_FACTS = 10_000;
const RETAINED_FACTS = 100_000;

/**
 * Estimates a cluster's memory in MB, with 64-bit pointers, since a worker cannot measure its heap.
 * `npm run bench -- --only standby.estimate` compares it with measurements.
 */
export function estimateMemoryMb({ kernel, recorded }: Cluster): number {
  const facts = kernel.trace.lastFact;
  const history = 0.0042 * Math.min(facts, RECENT_FACTS) + 0.0012 * Math.min(facts, RETAINED_FACTS);
  return 20 + history + 0.03 * recorded.pods.size + 0.05 * kernel.network.hosts.size;
}
