/** Narrow store selectors, so each stage component re-renders only when its own data changes. */
import { currentLists, useCluster, listsOf, sceneOf } from "../store/cluster-store";
import type { HostView, PodView } from "../../worker/protocol/protocol";
import type { EntityKind } from "../store/entity-mark";
import { useNavigation } from "../store/navigation";
import { useUi } from "../store/ui-store";

const NO_PODS: readonly PodView[] = [];

export const useHost = (id: string): HostView | undefined => useCluster((state) => sceneOf(state)?.hosts[id]);

export const usePodsOf = (host: string): readonly PodView[] =>
  useCluster((state) => listsOf(state).podsOf[host] ?? NO_PODS);

/** Like `usePodsOf`, for use outside React. */
export const podsOn = (host: string): readonly PodView[] => currentLists().podsOf[host] ?? NO_PODS;

export const useSelected = (kind: EntityKind, id: string): boolean =>
  useNavigation((state) => state.selected?.kind === kind && state.selected.id === id);

/** The ID of the selected entity if it is of this kind, or "". */
export const useSelectedOf = (kind: EntityKind): string =>
  useNavigation((state) => (state.selected?.kind === kind ? state.selected.id : ""));

export const useTruth = (): boolean => useUi((state) => state.truth);
