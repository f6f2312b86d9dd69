/** Applies a step's view. The default is the machines view. */
import type { Step } from "../../lessons/format/lesson";
import { DEFAULT_VIEW } from "../../shared/contracts/views";
import { showGap, updateDiagram, useNavigation } from "../store/navigation";
import { hasLayer } from "../store/navigation/layers";

/** Skip the first reset, because the URL that opens a lesson may also name a view. */
let isOpening = hasLayer(useNavigation.getInitialState(), "lesson");

export function resetView(): void {
  if (!isOpening) {
    updateDiagram(DEFAULT_VIEW);
    showGap(false);
  }
  isOpening = false;
}

export function showViewOf({ view }: Step): void {
  if (view === "gap") showGap(true);
  else if (view) updateDiagram(view);
}
