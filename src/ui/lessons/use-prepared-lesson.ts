import { useEffect } from "react";
import { prepareWorker } from "../store/worker-connection";
import { lessonAfter } from "./player";
import { usePlayer } from "./player-state";

/** Leaves the processor to the step's first frames, and skips steps that the learner only passes through. */
const START_DELAY_MS = 2000;
/** The player leaves the last step before the next lesson takes the worker. */
const DISCARD_DELAY_MS = 15_000;

/** Boots the next lesson's cluster while the learner is on the last step. */
export function usePreparedLesson(): void {
  const { playing, step, ready } = usePlayer();
  const next = ready && step + 1 === playing?.lesson.steps.length ? lessonAfter()?.lesson : undefined;
  useEffect(() => {
    if (next === undefined) return undefined;
    let discard: (() => void) | undefined;
    const timer = setTimeout(() => (discard = prepareWorker(next.cluster)), START_DELAY_MS);
    return () => {
      clearTimeout(timer);
      if (discard) setTimeout(discard, DISCARD_DELAY_MS);
    };
  }, [next]);
}
