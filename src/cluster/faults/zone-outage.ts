import { err, ok } from "../../shared/result";
import type { ActiveFault } from "../../machine/kernel/fault-log";
import type { Host } from "../../machine/kernel/host";
import type { Cluster } from "../cluster";
import { Recorded } from "../recorded";
import type { FaultPlanner } from "./planner";

/** The machines of each outage, saved because their labels may be unavailable when it ends. */
const affectedHosts = new WeakMap<ActiveFault, readonly Host[]>();

/** Groups machines by their node's zone label, or else by their configured zone. */
function machinesByZone({ kernel: { network }, machines }: Cluster): ReadonlyMap<string, readonly Host[]> {
  // Use a fresh read model: the shared one's view of dead members depends on when it was refreshed.
  const recorded = new Recorded(network);
  recorded.refresh();
  const zones = new Map<string, readonly Host[]>();
  for (const [name, host] of network.hosts) {
    const zone =
      recorded.nodes.get(name)?.metadata.labels?.["topology.kubernetes.io/zone"] ?? machines.zoneOf(name);
    if (zone !== "") zones.set(zone, [...(zones.get(zone) ?? []), host]);
  }
  return zones;
}

/** An outage lasts until all its machines are powered on again, by any means. */
export const planZoneOutage: FaultPlanner = (cluster, { fault, target, on }) => {
  const { network, faults } = cluster.kernel;
  const outage = (): ActiveFault | undefined =>
    faults.active.find((active) => active.fault === fault && active.target === target);
  const zones = machinesByZone(cluster);
  const before = outage();
  const hosts = [
    ...new Set([...((before && affectedHosts.get(before)) ?? []), ...(zones.get(target) ?? [])]),
  ];
  if (hosts.length === 0)
    return err(`there is no zone "${target}"; available zones: ${[...zones.keys()].join(", ") || "none"}`);
  const poweredOff = (): Host[] =>
    hosts.filter((host) => !host.powered && network.hosts.get(host.name) === host);
  return ok(() => {
    faults.note(fault, target, on);
    const begun = outage();
    if (begun === undefined) {
      for (const host of poweredOff()) host.powerOn();
      return;
    }
    affectedHosts.set(begun, hosts);
    for (const host of hosts) {
      const settled = (): void => {
        if (outage() !== begun) return;
        if (poweredOff().length === 0) faults.note(fault, target, false);
        else host.poweredOn.wait().addWaiter({ settled });
      };
      host.powerOff();
      settled();
    }
  });
};
