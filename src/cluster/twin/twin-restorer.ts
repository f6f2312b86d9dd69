import { Lazy } from "../../shared/lazy";
import type { ClusterConfig } from "../commands";
import type { RestoredTwin } from "./restored-twin";

/** Builds a cluster's initial state from the twin named in its configuration. */
export const twinRestorer = new Lazy<(config: ClusterConfig, hash: string) => RestoredTwin>(
  "the twin restorer",
);
