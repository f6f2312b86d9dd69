/** Details that the map shows only on request: the machines' zones, and the machines of a managed control plane. */
import { create } from "zustand";
import { sceneOf, useCluster, type ClusterState, listsOf } from "../scene/cluster-store";
import { onSessionReset } from "../session/session-reset";
import { useUi } from "./ui-store";
import { useNavigation } from "../navigation/navigation";

export interface MapDetails {
  readonly zones: boolean;
  readonly providerMachines: boolean;
}

const NONE: MapDetails = { zones: false, providerMachines: false };

export const useMapDetails = create<MapDetails>()(() => NONE);

onSessionReset(() => useMapDetails.setState(NONE));

export const showZones = (isOn: boolean): void => useMapDetails.setState({ zones: isOn });
export const showProviderMachines = (isOn: boolean): void =>
  useMapDetails.setState({ providerMachines: isOn });

/** Adopts the details of a moment or of the teacher's page. Older ones have none. */
export const restoreMapDetails = (view: Partial<MapDetails>): void =>
  useMapDetails.setState({ zones: view.zones === true, providerMachines: view.providerMachines === true });

export const isManaged = (state: ClusterState): boolean => sceneOf(state)?.controlPlane === "managed";

export const isShared = (state: ClusterState): boolean => sceneOf(state)?.controlPlane === "shared";

/** The masters that belong to the user, and so are Nodes. */
export const ownMasters = (state: ClusterState): readonly string[] =>
  isManaged(state) ? [] : listsOf(state).masters;

/** The machines that are meant for the users' pods. */
export function podHosts(state: ClusterState): readonly string[] {
  const { masters, workers } = listsOf(state);
  return isShared(state) ? [...masters, ...workers] : workers;
}

/** The provider's machines show on request, or while one is selected, but only together with the actual state. */
export function useHidesMasters(): boolean {
  const isRequested = useMapDetails((state) => state.providerMachines);
  const truth = useUi((state) => state.truth);
  const masters = useCluster((state) => (isManaged(state) ? listsOf(state).masters : undefined));
  const isSelected = useNavigation(({ selected }) => masters?.includes(selected?.id ?? "") === true);
  return masters !== undefined && !((isRequested || isSelected) && truth);
}
