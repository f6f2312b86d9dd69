/** Looks up a workload's pods in the displayed scene. */
import type { PodView } from "../../../../scene/model/pods";
import { groupBy } from "../../../../shared/data/group-by";
import { sceneOf, type ClusterState } from "../../core/scene/cluster-store";

/** Keyed by the state, because the scene's records are updated in place. */
const indexes = new WeakMap<ClusterState, ReadonlyMap<string, readonly PodView[]>>();

export const isServing = (pod: PodView): boolean =>
  pod.look === "ready" && pod.actual === "ready" && !pod.unresponsive;

export function podsOfWorkload(state: ClusterState, id: string): readonly PodView[] {
  const index =
    indexes.get(state) ?? groupBy(Object.values(sceneOf(state)?.pods ?? {}), ({ workload }) => workload);
  indexes.set(state, index);
  return index.get(id) ?? [];
}
