import { useEffect } from "react";
import { sessionOfStep } from "../../../lessons/format/lesson";
import { prepareWorker } from "../../core/session/worker-connection";
import { lessonAfter } from "./next-lesson";
import { usePlayer } from "./player-state";

/** Delays the boot, to leave CPU time for the step's first frames and to ignore steps that are only passed through. */
const START_DELAY_MS = 2000;
/** Delays discarding the prepared worker, because the player leaves a step before the next one claims it. */
const DISCARD_DELAY_MS = 15_000;

/** Boots the cluster of the next step if it has its own, or on the last step that of the next lesson. */
export function usePreparedLesson(): void {
  const { playing, step, ready } = usePlayer();
  const steps = ready ? playing?.lesson.steps : undefined;
  const lesson = step + 1 === steps?.length ? lessonAfter()?.lesson : undefined;
  const next = lesson ? sessionOfStep(lesson, 0).config : steps?.[step + 1]?.cluster;
  useEffect(() => {
    if (next === undefined) return undefined;
    let discard: (() => void) | undefined;
    const timer = setTimeout(() => (discard = prepareWorker(next)), START_DELAY_MS);
    return () => {
      clearTimeout(timer);
      if (discard) setTimeout(discard, DISCARD_DELAY_MS);
    };
  }, [next]);
}
