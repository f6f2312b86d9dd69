/** Applies a step's view. The default is the machines view. */
import type { Step } from "../../lessons/format/lesson";
import { DEFAULT_VIEW } from "../../shared/contracts/views";
import { useUi } from "../store/ui-store";
import { setView, showGap } from "../store/view";

/** Skip the first reset, because the URL that opens a lesson may also name a view. */
let isOpening = useUi.getInitialState().learning;

export function resetView(): void {
  if (!isOpening) {
    setView(DEFAULT_VIEW);
    showGap(false);
  }
  isOpening = false;
}

export function showViewOf({ view }: Step): void {
  if (view === "gap") showGap(true);
  else if (view) setView(view);
}
