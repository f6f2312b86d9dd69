import { Late } from "../shared/late";
import type { Cluster } from "../sim/cluster/cluster";
import type { Reason } from "./why/reasons";

/** Something that worked in the cluster of a dump, and does not in its twin. */
export interface TwinFault {
  readonly key: "no-leader" | "not-running" | "not-listening" | "deleted";
  /** A part of the control plane, as `kube-scheduler`; or a workload, as `Deployment/shop/web`. */
  readonly id: string;
  /** The names of the workload's pods that were ready. */
  readonly pods: readonly string[];
  readonly reasons: readonly Reason[];
}

export const twinFaults = new Late<(cluster: Cluster) => readonly TwinFault[]>("what a twin's check found");
