import type { FaultCommand, LeakCommand } from "../../shared/contracts/faults";
import { Lazy } from "../../shared/lazy";
import type { Host } from "../../machine/kernel/host";
import type { Kernel } from "../../machine/kernel/kernel";
import type { Process } from "../../machine/kernel/process";
import type { Micros } from "../../machine/kernel/time";
import type { Cluster } from "../cluster";
import type { Plan } from "../plan";

export type FaultPlanner = (cluster: Cluster, command: FaultCommand) => Plan;
export type MachineFaultPlanner = (host: Host, command: FaultCommand, cluster: Cluster) => Plan;

export const faultPlanner = new Lazy<FaultPlanner>("the fault planner");
export const leakPlanner = new Lazy<(cluster: Cluster, command: LeakCommand) => Plan>("the leak planner");

/** The processes with an injected leak, and when each is expected to run out of memory. Never affects the run. */
export const injectedLeaks = new WeakMap<Kernel, Map<Process, Micros>>();
