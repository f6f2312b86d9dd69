/** Narrow store selectors, so each stage component re-renders only when its own data changes. */
import { currentLists, useCluster, listsOf, sceneOf } from "../../core/scene/cluster-store";
import type { HostView, PodView } from "../../../worker/protocol/protocol";
import type { EntityKind } from "../../core/navigation/entity-mark";
import { useNavigation } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";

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
