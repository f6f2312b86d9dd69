/** Reads the timers of the controller manager that leads. */
import type { Cluster } from "../../cluster/cluster";
import { introspectionOf } from "../../kubernetes/client/introspection";
import type { Process } from "../../machine/kernel/process";
import type { Micros } from "../../machine/kernel/time";
import { firstPart } from "../../shared/text/path";
import { leaderOf } from "../narration/path";

const MANAGER = "kube-controller-manager";

export const managerOf = (cluster: Cluster): Process | undefined =>
  cluster.kernel.network.hosts.get(firstPart(leaderOf(cluster, MANAGER) ?? ""))?.processes.get(MANAGER);

/** The time at which a controller syncs each key again, unless the object changes earlier. */
export function nextSyncs(manager: Process | undefined, controller: string): ReadonlyMap<string, Micros> {
  const queues = (manager && introspectionOf(manager)?.queues) ?? [];
  const delayed = queues.flatMap((queue) => (queue.loop === controller ? queue.delayed() : []));
  return new Map(delayed.map(({ key, readyAt }) => [key, readyAt]));
}
