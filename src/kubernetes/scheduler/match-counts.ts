import type { NodeInfo } from "./node-info";
import type { PodInfo } from "./pod-info";

/** Size of the LRU cache of counters. */
const CAPACITY = 128;

/** The matching pod counts of one query, indexed by `NodeInfo.slot`. */
interface Counter {
  readonly matches: (pod: PodInfo) => boolean;
  readonly counts: number[];
}

/**
 * Incrementally maintained counts of matching pods per node. Spreading and affinity run the same query for every pod
 * of a workload, so this saves scanning all pods in each cycle.
 */
export class MatchCounts {
  readonly #counters = new Map<string, Counter>();
  readonly #nodes: () => Iterable<NodeInfo>;

  /** `nodes` gives every node that may hold pods. */
  constructor(nodes: () => Iterable<NodeInfo>) {
    this.#nodes = nodes;
  }

  /**
   * Counts by node slot; absent means 0. `key` must fully identify the query. The array is updated in place, so use
   * it only within the current event.
   */
  get(key: string, matches: (pod: PodInfo) => boolean): readonly (number | undefined)[] {
    const known = this.#counters.get(key);
    if (known !== undefined) {
      this.#counters.delete(key);
      this.#counters.set(key, known);
      return known.counts;
    }
    const counter: Counter = { matches, counts: [] };
    for (const node of this.#nodes()) {
      let n = 0;
      for (const pod of node.pods.values()) if (matches(pod)) n++;
      while (counter.counts.length <= node.slot) counter.counts.push(0);
      counter.counts[node.slot] = n;
    }
    this.#counters.set(key, counter);
    if (this.#counters.size > CAPACITY) {
      for (const oldest of this.#counters.keys()) {
        this.#counters.delete(oldest);
        break;
      }
    }
    return counter.counts;
  }

  /** Updates the counters when a pod is added to (+1) or removed from (-1) a node. */
  count(pod: PodInfo, node: NodeInfo, change: 1 | -1): void {
    for (const { matches, counts } of this.#counters.values()) {
      if (!matches(pod)) continue;
      while (counts.length <= node.slot) counts.push(0);
      counts[node.slot] = counts[node.slot]! + change;
    }
  }

  /** Drops all counters. Call when a query input other than pods changes. */
  clear(): void {
    this.#counters.clear();
  }

  /** Resets a removed node's slot. */
  release(slot: number): void {
    for (const { counts } of this.#counters.values()) if (slot < counts.length) counts[slot] = 0;
  }
}
