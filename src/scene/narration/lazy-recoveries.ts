/** The conclusions of repaired faults. A fault that ends before this code has loaded gets none. */
import type { Cluster } from "../../cluster/cluster";
import { Lazy } from "../../shared/lazy";
import type { Recoveries } from "./recoveries";

export const lazyRecoveries = new Lazy<(cluster: Cluster) => Recoveries>(
  "the conclusions of repaired faults",
);
