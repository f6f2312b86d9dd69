import type { Labels } from "../api/types";
import type { MatchCounts } from "./match-counts";
import type { NodeInfo } from "./node-info";

/** The cluster state, constant during a scheduling cycle (upstream `framework.SharedLister`). */
export interface Snapshot {
  /** All nodes, zones interleaved. */
  readonly nodes: readonly NodeInfo[];
  node(name: string): NodeInfo | undefined;
  readonly nodesWithAffinity: ReadonlySet<NodeInfo>;
  readonly nodesWithRequiredAntiAffinity: ReadonlySet<NodeInfo>;
  /** Matching pod counts per node. */
  readonly counts: MatchCounts;
  /** Names of the nodes that have an image. */
  nodesWithImage(image: string): ReadonlySet<string>;
  namespaceLabels(namespace: string): Labels;
}
