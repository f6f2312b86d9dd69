/** In a narrow window, the browser takes the place of the view. */
import { useEffect } from "react";
import { hasGridPanel, viewOf, type NavigationState } from "../../core/navigation/layers";
import { closeLayer, useIsOpen, useNavigation } from "../../core/navigation/navigation";

const isBeneathPanel = (state: NavigationState): boolean =>
  hasGridPanel({
    ...state,
    layers: state.layers.slice(state.layers.findIndex(({ name }) => name === "browser")),
  });

/**
 * True while the browser is shown in the view's place. It closes when another view is chosen, and keeps its page.
 * @param small a phone, which shows the browser or a panel, whichever was opened last
 */
export function useCoveringBrowser(isTight: boolean, small: boolean): boolean {
  const isInGrid = useIsOpen("browser") && isTight;
  const isBeneath = useNavigation(isBeneathPanel) && small;
  useEffect(() => {
    if (!isInGrid) return undefined;
    return useNavigation.subscribe((state, before) => {
      if (viewOf(state).name !== viewOf(before).name) closeLayer("browser");
    });
  }, [isInGrid]);
  return isInGrid && !isBeneath;
}
