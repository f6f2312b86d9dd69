import { MAX_SCORE, type NodeScorer, type Plugin } from "../framework/plugin";
import type { NodeInfo } from "../node-info";
import type { PodInfo } from "../pod-info";

class BalancedScorer implements NodeScorer {
  readonly #cpu: number;
  readonly #memory: number;

  constructor(pod: PodInfo) {
    this.#cpu = pod.requests.cpuMilli;
    this.#memory = pod.requests.memoryBytes;
  }

  score(node: NodeInfo): number {
    const after = balance(node, node.usedCpu + this.#cpu, node.usedMemory + this.#memory);
    const before = balance(node, node.usedCpu, node.usedMemory);
    // Both balances and the result are in 50..100. An unchanged balance scores 75.
    return MAX_SCORE / 2 + Math.floor((MAX_SCORE / 2 + after - before) / 2);
  }
}

/** How evenly a node's CPU and memory are used, in 50..100. */
function balance({ allocatable }: NodeInfo, usedCpu: number, usedMemory: number): number {
  const { cpuMilli, memoryBytes } = allocatable;
  // With one resource alone there is nothing to balance: the deviation is 0.
  if (cpuMilli === 0 || memoryBytes === 0) return MAX_SCORE;
  const cpu = Math.min(1, usedCpu / cpuMilli);
  const memory = Math.min(1, usedMemory / memoryBytes);
  // The standard deviation of two values is half their distance.
  const deviation = Math.abs((cpu - memory) / 2);
  return Math.floor((1 - deviation) * MAX_SCORE);
}

/**
 * Prefers nodes where the pod improves the balance of CPU and memory allocation (upstream `balanced_allocation.go`).
 */
export const nodeResourcesBalancedAllocation: Plugin = {
  name: "NodeResourcesBalancedAllocation",
  prepareScore(pod) {
    const { cpuMilli, memoryBytes } = pod.requests;
    // A pod without requests does not affect the balance.
    return cpuMilli === 0 && memoryBytes === 0 ? undefined : new BalancedScorer(pod);
  },
  events: [],
};
