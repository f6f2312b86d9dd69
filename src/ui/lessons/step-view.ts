/** The view that a step asks for. Steps that ask for none speak of the machines. */
import type { Step } from "../../lessons/format/lesson";
import { DEFAULT_VIEW } from "../../shared/views";
import { setView, showGap } from "../store/view";

export function resetView(): void {
  setView(DEFAULT_VIEW);
  showGap(false);
}

export function showViewOf({ view }: Step): void {
  if (view === "gap") showGap(true);
  else if (view) setView(view);
}
