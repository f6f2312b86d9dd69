import { isPodTerminal } from "../../../kubernetes/api/objects/meta";
import { specRequests } from "../../../kubernetes/api/objects/pod-requests";
import { milliValue, value } from "../../../kubernetes/api/notation/quantity";
import type { Pod } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import type { Report, Watcher } from "./watcher";

/** Checks that a pod never changes nodes and that no node is overcommitted. */
export class PlacementInvariants implements Watcher {
  readonly #cluster: Cluster;
  readonly #report: Report;
  /** Node names by pod UID. */
  readonly #bound = new Map<string, string>();
  #seenRevision = -1;
  #restored = false;
  #startedOver = 0;

  constructor(cluster: Cluster, report: Report) {
    this.#cluster = cluster;
    this.#report = report;
  }

  restored(): void {
    this.#restored = true;
  }

  look(): void {
    const { recorded } = this.#cluster;
    if (recorded.resetCount !== this.#startedOver && this.#restored) this.#bound.clear();
    this.#startedOver = recorded.resetCount;
    if (recorded.revision === this.#seenRevision) return;
    this.#seenRevision = recorded.revision;
    const load = new Map<string, { cpu: number; memory: number; pods: number }>();
    for (const pod of recorded.pods.values()) {
      this.#binding(pod);
      const node = pod.spec.nodeName;
      if (node === undefined || isPodTerminal(pod)) continue;
      const sum = load.get(node) ?? { cpu: 0, memory: 0, pods: 0 };
      const r = minAllocated(pod);
      load.set(node, { cpu: sum.cpu + r.cpu, memory: sum.memory + r.memory, pods: sum.pods + 1 });
    }
    for (const [name, sum] of load) {
      const allocatable = recorded.nodes.get(name)?.status.allocatable;
      if (allocatable === undefined) continue;
      const fits =
        sum.cpu <= milliValue(String(allocatable["cpu"])) &&
        sum.memory <= value(String(allocatable["memory"])) &&
        sum.pods <= Number(allocatable["pods"]);
      if (!fits) this.#report("no node over its allocatable", `${name}: ${JSON.stringify(sum)}`);
    }
  }

  #binding(pod: Pod): void {
    const node = pod.spec.nodeName;
    if (node === undefined) return;
    const { uid } = pod.metadata;
    const known = this.#bound.get(uid);
    if (known === undefined) this.#bound.set(uid, node);
    else if (known !== node)
      this.#report("no pod is bound twice", `${pod.metadata.name}: ${known}, then ${node}`);
  }
}

/**
 * A lower bound on a pod's allocation. During a resize this is the minimum of spec and status, because the spec may
 * be infeasible and the status lags.
 */
function minAllocated(pod: Pod): { readonly cpu: number; readonly memory: number } {
  const { spec, status, metadata } = pod;
  const wanted = specRequests(spec);
  if ((metadata.generation ?? 1) <= 1) return { cpu: wanted.cpuMilli, memory: wanted.memoryBytes };
  const containers = spec.containers.map((container) => {
    const found = status.containerStatuses?.find(({ name }) => name === container.name);
    const requests = found?.allocatedResources;
    return requests === undefined ? container : { ...container, resources: { requests } };
  });
  const reported = specRequests({ ...spec, containers });
  return {
    cpu: Math.min(wanted.cpuMilli, reported.cpuMilli),
    memory: Math.min(wanted.memoryBytes, reported.memoryBytes),
  };
}
