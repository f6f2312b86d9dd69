import { FAULT_TARGETS, type FaultName } from "../../shared/contracts/faults";
import { firstPart } from "../../shared/text/path";
import { err, ok } from "../../shared/result";
import { SECOND } from "../../machine/kernel/time";
import { planExpiredCertificate } from "./certificate";
import { planDiskFull } from "./disk-full";
import { planEtcdFull } from "./etcd-full";
import { planMachineFreeze, planProcessFreeze } from "./freeze";
import { planRegistryOutage } from "./registry-outage";
import { planShutdown } from "./shutdown";
import { planZoneOutage } from "./zone-outage";
import type { FaultPlanner, MachineFaultPlanner } from "./planner";

const onMachine =
  (plan: MachineFaultPlanner): FaultPlanner =>
  (cluster, command) => {
    const kind = FAULT_TARGETS[command.fault];
    const name = kind === "process" ? firstPart(command.target) : command.target;
    const host = cluster.kernel.network.hosts.get(name);
    if (host?.kind !== "master" && host?.kind !== "worker") return err(`there is no machine "${name}"`);
    return kind === "master" && host.kind !== kind
      ? err(`${name} is not a master`)
      : plan(host, command, cluster);
  };

interface FaultDefinition {
  /** Injects or reverts the fault. */
  readonly plan: FaultPlanner;
  /** Values of `seconds` that the swarm draws from. */
  readonly sampleSeconds?: readonly number[];
  /** The swarm restarts every kubelet after reverting the fault. */
  readonly needsKubeletRestart?: true;
}

export const FAULT_DEFINITIONS: Readonly<Record<FaultName, FaultDefinition>> = {
  "process-frozen": { plan: onMachine(planProcessFreeze) },
  "machine-frozen": { plan: onMachine(planMachineFreeze) },
  shutdown: { plan: onMachine(planShutdown) },
  "disk-full": { plan: onMachine(planDiskFull) },
  "etcd-full": { plan: onMachine(planEtcdFull) },
  "clock-skew": {
    // Unlike `date -s`, the offset survives a reboot.
    plan: onMachine((host, { on, seconds = 2 * 86_400 }) =>
      ok(() => host.clock.set(on ? Math.round(seconds * SECOND) : 0, true)),
    ),
    sampleSeconds: [-2 * 86_400, -90, 90, 2 * 86_400, 400 * 86_400],
    // Tokens issued by a clock that was ahead are not valid yet, and the kubelet caches them.
    needsKubeletRestart: true,
  },
  "certificate-expired": { plan: onMachine(planExpiredCertificate) },
  "zone-outage": { plan: planZoneOutage },
  "registry-outage": { plan: planRegistryOutage },
};

export const planFault: FaultPlanner = (cluster, command) =>
  FAULT_DEFINITIONS[command.fault].plan(cluster, command);
