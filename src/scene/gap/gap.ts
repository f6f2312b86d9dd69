import type { Cluster } from "../../sim/cluster/cluster";
import type { GapQuery, GapView } from "./types";

export function gapOf(cluster: Cluster, { at }: GapQuery): GapView | null {
  return { time: at ?? cluster.kernel.now };
}
