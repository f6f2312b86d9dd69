import { Lazy } from "../shared/lazy";
import type { Cluster } from "../cluster/cluster";
import type { Reason } from "./why/reasons";

/** A component or workload that worked in the dumped cluster but fails in its twin. */
export interface TwinFault {
  readonly key: "no-leader" | "not-running" | "not-listening" | "deleted";
  /** A control plane component (`kube-scheduler`) or a workload (`Deployment/shop/web`). */
  readonly id: string;
  /** The names of the workload's pods that were ready. */
  readonly pods: readonly string[];
  readonly reasons: readonly Reason[];
}

export const twinFaults = new Lazy<(cluster: Cluster) => readonly TwinFault[]>("the twin's self-check");
