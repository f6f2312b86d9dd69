/** The versions of workloads. Only requests that wait for all parts can create a second one. */
import type { Cluster } from "../../cluster/cluster";
import { Lazy } from "../../shared/lazy";
import type { ClusterVersions } from "./cluster-versions";

export const lazyVersions = new Lazy<(cluster: Cluster) => ClusterVersions>("the versions of workloads");
