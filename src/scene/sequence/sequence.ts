import type { Cluster } from "../../sim/cluster/cluster";
import type { SequenceQuery, SequenceView } from "./types";

export function sequenceOf(cluster: Cluster, { at }: SequenceQuery): SequenceView | null {
  return { time: at ?? cluster.kernel.now };
}
