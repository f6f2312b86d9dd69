import { Late } from "../../../shared/late";
import type { ClusterConfig } from "../commands";
import type { Restored } from "./restored";

/** Builds a cluster's initial state from the twin named in its configuration. */
export const restoring = new Late<(config: ClusterConfig, hash: string) => Restored>(
  "what restores a cluster from its dump",
);
