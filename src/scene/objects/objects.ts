import type { Cluster } from "../../sim/cluster/cluster";
import type { ObjectsQuery, ObjectsView } from "./types";

export function objectsOf(cluster: Cluster, { at }: ObjectsQuery): ObjectsView | null {
  return { time: at ?? cluster.kernel.now };
}
