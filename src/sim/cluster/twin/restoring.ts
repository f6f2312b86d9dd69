import { Lazy } from "../../../shared/late";
import type { ClusterConfig } from "../commands";
import type { Restored } from "./restored";

/** Builds a cluster's initial state from the twin named in its configuration. */
export const restoring = new Lazy<(config: ClusterConfig, hash: string) => Restored>(
  "what restores a cluster from its dump",
);
