/** Decides how long the selection's card keeps the caption's place. */
import { create } from "zustand";
import { currentScene } from "../../core/scene/cluster-store";
import { useNavigation } from "../../core/navigation/navigation";
import { onAction } from "../../core/session/on-action";
import { isUserInteracting } from "./user-activity";

/** `described`: in place of the caption. `brief`: only the actions, beside the caption. */
type Phase = "described" | "brief" | "dismissed";

export const useCardPhase = create<{ readonly phase: Phase }>()(() => ({ phase: "described" }));

/** A new caption does not replace a description that is younger than this. */
const MIN_READING_MS = 5000;
const POLL_MS = 250;

const enter = (phase: Phase): void => useCardPhase.setState({ phase });
const beatId = (): number | undefined => currentScene()?.beat?.id;

/** Yields to the caption after an action or a new beat, and dismisses the card once an action shows its effect. */
function trackSelection(): () => void {
  const selectedAt = performance.now();
  let beat = beatId();
  let hasActed = false;
  const stop = onAction(() => {
    hasActed = true;
    beat = beatId();
    if (useCardPhase.getState().phase === "described") enter("brief");
  });
  const timer = setInterval(() => {
    if (beatId() === beat || useCardPhase.getState().phase === "dismissed") return;
    if (hasActed) {
      if (!isUserInteracting() && !document.querySelector(".selection-card :focus-visible"))
        enter("dismissed");
    } else if (
      performance.now() - selectedAt > MIN_READING_MS &&
      !document.querySelector(".selection-card:is(:hover, :focus-within)")
    )
      enter("brief");
  }, POLL_MS);
  // Typing returns the card's space to the terminal.
  const onKey = ({ target }: KeyboardEvent): void => {
    if (target instanceof Element && target.closest("#dock-kubectl")) enter("dismissed");
  };
  window.addEventListener("keydown", onKey, { capture: true });
  return () => {
    stop();
    window.removeEventListener("keydown", onKey, { capture: true });
    clearInterval(timer);
  };
}

/** Restarts the phases with each selection. @returns a function that ends this */
export function installCardPhases(): () => void {
  let stopTracking = useNavigation.getState().selected && trackSelection();
  const stop = useNavigation.subscribe(({ selected }, before) => {
    if (selected === before.selected) return;
    stopTracking?.();
    enter("described");
    stopTracking = selected && trackSelection();
  });
  return () => {
    stop();
    stopTracking?.();
  };
}
