/** Replays the slides that the next press may need, in the background. */
import { prepareMoment, retainPrepared } from "../../core/session/moment";
import type { DeckMoment } from "./edits";
import { dispatch, slideAt, usePresentation } from "./presentation-store";
import { needsReopening, shownSteps } from "./shown-step";

/** Leaves CPU time for the first frames of the slide that has just opened. */
const PREPARE_DELAY_MS = 300;

let latestTimer: ReturnType<typeof setTimeout> | undefined;

/** The likeliest first. After a request, the shown slide must open again. */
function neighbors(): readonly DeckMoment[] {
  const { step } = usePresentation.getState();
  const reopened = [step < shownSteps().length - 1 ? 0 : 1, step > 0 ? 0 : -1];
  return (needsReopening() ? reopened : [1, -1]).flatMap((offset) => slideAt(offset) ?? []);
}

/** Prepares one slide at a time, so that the next one is ready as early as possible. */
export function prepareNeighbors(): void {
  const prepare = async (): Promise<void> => {
    // Discarding a slide could cancel the switch, which calls this again when it ends.
    const isStale = (): boolean => usePresentation.getState().isSwitching || latestTimer !== timer;
    if (isStale()) return;
    const [moments, next] = [neighbors(), slideAt(1)];
    retainPrepared(next ? [...moments, next] : moments);
    for (const moment of moments) {
      const isReady = await prepareMoment(moment);
      if (isStale()) return;
      if (moment === next) dispatch({ type: "next-prepared", isReady });
    }
  };
  clearTimeout(latestTimer);
  const timer = (latestTimer = setTimeout(() => void prepare(), PREPARE_DELAY_MS));
}
