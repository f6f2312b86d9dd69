/** Decides when the workers show their requested CPU and memory. */
import { create } from "zustand";
import { isInSystemNamespace } from "../../../../shared/kubernetes/system-namespace";
import type { PodView } from "../../../worker/protocol/protocol";
import { useCluster, type ClusterState } from "../scene/cluster-store";
import type { IndexedScene } from "../scene/indexed-scene";
import { useUi } from "./ui-store";

/** The setting in the View menu. */
export const useCapacitySetting = create<{ readonly isOn: boolean }>()(() => ({ isOn: false }));

export const toggleCapacity = (): void => useCapacitySetting.setState(({ isOn }) => ({ isOn: !isOn }));

/** True if the scheduler has tried to place the pod, and found no node. */
export const isUnschedulable = ({ node, status, why }: PodView): boolean =>
  node === "" && status === "Pending" && why !== "";

/** True if at least half of a worker's CPU or memory is requested, or a user's pod is unschedulable. */
export function isCapacityRelevant({ scene, lists }: IndexedScene): boolean {
  const isHalf = (requested: number, total: number): boolean => total > 0 && 2 * requested >= total;
  return (
    (lists.podsOf[""] ?? []).some((pod) => isUnschedulable(pod) && !isInSystemNamespace(pod)) ||
    [...lists.workers, ...(scene.controlPlane === "shared" ? lists.masters : [])].some((id) => {
      const node = scene.hosts[id]?.node;
      return (
        node !== undefined &&
        (isHalf(node.cpuRequestedMilli, node.cpuAllocatableMilli) ||
          isHalf(node.memoryRequestedBytes, node.memoryAllocatableBytes))
      );
    })
  );
}

/** Every card subscribes, so the result is computed once for each state. */
const relevanceByState = new WeakMap<ClusterState, boolean>();

function selectRelevance(state: ClusterState): boolean {
  const isRelevant =
    relevanceByState.get(state) ?? (state.folded !== null && isCapacityRelevant(state.folded));
  relevanceByState.set(state, isRelevant);
  return isRelevant;
}

export function useShowsCapacity(): boolean {
  const isOn = useCapacitySetting((state) => state.isOn);
  const isEditing = useUi((state) => state.editsRequests);
  return useCluster(selectRelevance) || isOn || isEditing;
}
