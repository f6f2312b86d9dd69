/** The view that a step asks for. Steps that ask for none speak of the machines. */
import type { Step } from "../../lessons/format/lesson";
import { DEFAULT_VIEW } from "../../shared/views";
import { useCluster } from "../store/cluster-store";
import { setView, showGap } from "../store/view";

let unsubscribe: (() => void) | undefined;

export function resetView(): void {
  unsubscribe?.();
  setView(DEFAULT_VIEW);
  showGap(false);
}

/** A sequence needs an action. Where that is yet to come, the machines stay until then: it may be done there. */
export function showViewOf({ view }: Step, awaitsAction: boolean): void {
  if (view === undefined) return;
  unsubscribe?.();
  if (view === "gap") showGap(true);
  else if (view.view !== "sequence" || !awaitsAction) setView(view);
  else {
    const { done } = useCluster.getState().clock;
    unsubscribe = useCluster.subscribe(({ clock }) => {
      if (clock.done <= done) return;
      unsubscribe?.();
      setView(view);
    });
  }
}
