import { FAULT_TARGETS, type FaultName } from "../../../shared/faults";
import { firstPart } from "../../../shared/path";
import { err } from "../../../shared/result";
import { planExpiredCertificate } from "./certificate";
import { planClockSkew } from "./clock-skew";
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
      ? err(`${name} is no master`)
      : plan(host, command, cluster);
  };

const PLANNERS: Readonly<Record<FaultName, FaultPlanner>> = {
  "process-frozen": onMachine(planProcessFreeze),
  "machine-frozen": onMachine(planMachineFreeze),
  shutdown: onMachine(planShutdown),
  "disk-full": onMachine(planDiskFull),
  "etcd-full": onMachine(planEtcdFull),
  "clock-skew": onMachine(planClockSkew),
  "certificate-expired": onMachine(planExpiredCertificate),
  "zone-outage": planZoneOutage,
  "registry-outage": planRegistryOutage,
};

export const planFault: FaultPlanner = (cluster, command) => PLANNERS[command.fault](cluster, command);
