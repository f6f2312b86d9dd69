import type { Cluster } from "../../cluster/cluster";
import { containersOn } from "../../kubernetes/node/runtime/shims";

/** Counts the containers that are actually running, excluding those of static pods. */
export function actualReady(cluster: Cluster): number {
  let ready = 0;
  for (const host of cluster.kernel.network.hosts.values()) {
    const pods = new Map<string, boolean>();
    for (const c of containersOn(host)) {
      const { podUid, name } = c.sandbox.config;
      // Kubelets name static pods after their own host.
      if (name.endsWith(`-${host.name}`)) continue;
      // Attempts are in order, so the newest one for each container wins.
      pods.set(`${podUid}/${c.config.name}`, c.alive);
    }
    for (const alive of pods.values()) if (alive) ready++;
  }
  return ready;
}
