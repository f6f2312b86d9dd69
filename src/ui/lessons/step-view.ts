/** The view that a step asks for. Steps that ask for none speak of the machines. */
import type { Step } from "../../lessons/format/lesson";
import { DEFAULT_VIEW } from "../../shared/views";
import { useUi } from "../store/ui-store";
import { setView, showGap } from "../store/view";

/** The address that opens a lesson may name a view, too. */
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
