import { useState } from "react";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import type { ClusterState } from "../../../core/scene/cluster-store";
import type { HostView, WorkloadView } from "../../../../worker/protocol/protocol";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import { hasPodChurn, slotsNeeded } from "./pod-forecast";
import { podHosts } from "../../../core/settings/map-details";

const workloadsOf = (state: ClusterState): WorkloadView[] =>
  listsOf(state).workloads.flatMap((id) => sceneOf(state)?.workloads[id] ?? []);

/** Slots used by user pods on the fullest of these machines. */
export function maxUsedSlots(state: ClusterState, hosts: readonly string[]): number {
  const lists = listsOf(state);
  const last = (id: string): number =>
    lists.podsOf[id]?.findLast((pod) => !isInSystemNamespace(pod))?.slot ?? -1;
  return hosts.reduce((max, id) => Math.max(max, last(id) + 1), 0);
}

function neededIn(state: ClusterState): number {
  const hosts: HostView[] = podHosts(state).flatMap((id) => sceneOf(state)?.hosts[id] ?? []);
  return slotsNeeded(workloadsOf(state), hosts, maxUsedSlots(state, podHosts(state)));
}

/** Slots needed per worker. The count never shrinks while pods are being added or removed. */
export function useSlots(): number {
  const needed = useCluster(neededIn);
  const moving = useCluster((state) => hasPodChurn(workloadsOf(state)));
  const epoch = useCluster((state) => state.epoch);
  const [shown, setShown] = useState({ epoch, slots: needed });
  const slots = shown.epoch === epoch && moving ? Math.max(shown.slots, needed) : needed;
  if (slots !== shown.slots || epoch !== shown.epoch) setShown({ epoch, slots });
  return slots;
}
