import type { Kernel } from "../../../machine/kernel/kernel";
import type { Process } from "../../../machine/kernel/process";
import type { ContainerUsage, ResourceMetrics } from "../../../machine/wire/resource-metrics";

/** Resource usage over a window. Times are in virtual microseconds. */
export interface Usage {
  /** The end of the window. */
  readonly at: number;
  readonly window: number;
  /** Average CPU usage over the window. */
  readonly nanoCores: number;
  /** Memory usage at the end of the window. */
  readonly memoryBytes: number;
}

/** Minimum age at which a container started during the last scrape interval is reported. */
const FRESH_MINIMUM = 10_000_000;
const RESOLUTION = 15_000_000;

interface Point {
  readonly at: number;
  readonly startedAt: number;
  readonly cpuTime: number;
  readonly memoryBytes: number;
}

interface Pair {
  readonly last: Point;
  readonly before: Point | undefined;
}

/**
 * Computes usage from the last two samples (metrics-server `pkg/storage/{node,pod}.go`). Entries missing from a scrape
 * are dropped.
 */
export class UsageStore {
  #nodes = new Map<string, Pair>();
  /** By `namespace/pod`, then by container. */
  #pods = new Map<string, Map<string, Pair>>();

  /** True once any node has two samples. */
  get ready(): boolean {
    return [...this.#nodes.values()].some((pair) => pair.before !== undefined);
  }

  /** Stores the results of a scrape, keyed by node. */
  store(round: ReadonlyMap<string, ResourceMetrics>): void {
    const nodes = new Map<string, Pair>();
    const pods = new Map<string, Map<string, Pair>>();
    for (const [name, { at, node, containers }] of round) {
      nodes.set(name, follow(this.#nodes.get(name), { at, ...node }));
      for (const usage of containers) {
        const key = `${usage.namespace}/${usage.pod}`;
        let ofPod = pods.get(key);
        if (ofPod === undefined) pods.set(key, (ofPod = new Map()));
        const before = this.#pods.get(key)?.get(usage.container);
        ofPod.set(usage.container, fresh(follow(before, pointOf(usage, at))));
      }
    }
    this.#nodes = nodes;
    this.#pods = pods;
  }

  node(name: string): Usage | undefined {
    return usageOf(this.#nodes.get(name));
  }

  /** Returns a pod's usage by container, or undefined if any container lacks data. */
  pod(namespace: string, name: string): ReadonlyMap<string, Usage> | undefined {
    const pairs = this.#pods.get(`${namespace}/${name}`);
    if (pairs === undefined) return undefined;
    const found = new Map<string, Usage>();
    for (const [container, pair] of pairs) {
      const usage = usageOf(pair);
      if (usage === undefined) return undefined;
      found.set(container, usage);
    }
    return found;
  }
}

/** The metrics-server that scraped last. Only the scene reads it from here. */
export const lastScrapes = new WeakMap<Kernel, { readonly process: Process; readonly store: UsageStore }>();

function pointOf({ startedAt, cpuTime, memoryBytes }: ContainerUsage, at: number): Point {
  return { at, startedAt, cpuTime, memoryBytes };
}

/** Adds a sample, discarding the previous one if it predates a restart. */
function follow(pair: Pair | undefined, last: Point): Pair {
  const before = pair?.last;
  const usable = before !== undefined && before.startedAt === last.startedAt && before.at < last.at;
  return { last, before: usable ? before : undefined };
}

/** Uses a new container's start as its first sample, once it is old enough. */
function fresh(pair: Pair): Pair {
  const { last, before } = pair;
  const age = last.at - last.startedAt;
  if (before !== undefined || age < FRESH_MINIMUM || age >= RESOLUTION) return pair;
  return { last, before: { at: last.startedAt, startedAt: last.startedAt, cpuTime: 0, memoryBytes: 0 } };
}

function usageOf(pair: Pair | undefined): Usage | undefined {
  if (pair?.before === undefined) return undefined;
  const { last, before } = pair;
  const window = last.at - before.at;
  const nanoCores = Math.round(((last.cpuTime - before.cpuTime) * 1e9) / window);
  return { at: last.at, window, nanoCores, memoryBytes: last.memoryBytes };
}
