/** Beside Files or a lab, the terminal can take the view's place. */
import {
  dockTabOf,
  hasLayer,
  LAYER_RULES,
  LEVELS,
  type Layer,
  type NavigationState,
} from "../../core/navigation/layers";
import { isLayerOpen, useIsOpen, useNavigation } from "../../core/navigation/navigation";
import { useCluster } from "../../core/scene/cluster-store";
import { resizeDock, useUi } from "../../core/settings/ui-store";

/** A tour, a panel, a slide and a test's run are all drawn in the view's area. */
function needsView(layer: Layer): boolean {
  const { name } = layer;
  if (name === "test-run") return !layer.allowsFullDock;
  const { level } = LAYER_RULES[name];
  const isAboveDock = level !== "dialog" && LEVELS.indexOf(level) > LEVELS.indexOf("dock");
  return isAboveDock || name === "moment" || name === "lesson";
}

const allowsFullDock = (state: NavigationState): boolean =>
  dockTabOf(state) === "kubectl" &&
  (hasLayer(state, "files") || hasLayer(state, "lab")) &&
  !state.layers.some(needsView);

export function useCanFillDock(): boolean {
  // The controls that recover a failed worker are on the stage.
  const hasFailed = useCluster(({ status, silent }) => status === "broken" || silent);
  return useNavigation(allowsFullDock) && !hasFailed;
}

/** A lab's column is too small for both, so the terminal starts at full height there. */
const wantsFullDock = ({ dockHeight }: ReturnType<typeof useUi.getState>, hasLab: boolean): boolean =>
  dockHeight === "full" || (dockHeight === null && hasLab);

export function useIsDockFull(): boolean {
  const hasLab = useIsOpen("lab");
  const isWanted = useUi((state) => wantsFullDock(state, hasLab));
  return useCanFillDock() && isWanted;
}

/** A view that is chosen with a key or in Search must be visible. */
export function uncoverView(): void {
  if (allowsFullDock(useNavigation.getState()) && wantsFullDock(useUi.getState(), isLayerOpen("lab")))
    resizeDock("split");
}
