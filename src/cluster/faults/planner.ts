import type { FaultCommand } from "../../shared/contracts/faults";
import { Lazy } from "../../shared/lazy";
import type { Host } from "../../machine/kernel/host";
import type { Cluster } from "../cluster";
import type { Plan } from "../plan";

export type FaultPlanner = (cluster: Cluster, command: FaultCommand) => Plan;
export type MachineFaultPlanner = (host: Host, command: FaultCommand, cluster: Cluster) => Plan;

export const faultPlanner = new Lazy<FaultPlanner>("the fault planner");
