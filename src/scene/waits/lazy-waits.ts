/** The timers of workloads. Only requests that wait for all parts can configure them. */
import type { Cluster } from "../../cluster/cluster";
import { Lazy } from "../../shared/lazy";
import type { WorkloadWaits } from "./workload-waits";

export const lazyWaits = new Lazy<(cluster: Cluster) => WorkloadWaits>("the timers of workloads");
