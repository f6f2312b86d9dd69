/** Compares the shown slide's text with what happened on it, for the editor. */
import { create } from "zustand";
import { moveMessages } from "../../../i18n/moves";
import { captionTextOf } from "../../core/playback/story";
import { currentRecording } from "../../core/scene/displayed-scene";
import type { Recording } from "../../core/scene/recording";
import { useSlide } from "../../core/session/slide";
import { useOutputCount } from "../../core/slides/command-output";
import { missingMarks, missingSteps, type SlideStep } from "../../core/slides/moment-steps";
import { conditionsOnUnreadyPods, unmetClaims } from "../../core/slides/recorded-conditions";
import type { DeckSlide } from "./deck-list";
import { slideAt, usePresentation } from "./presentation-store";
import { needsReopening, shownSteps } from "./shown-step";
import { runOf } from "./slide-moments";
import { failureMessage } from "./written-moment";

export interface Mark {
  /** The line in the slide's text, from 0. */
  readonly row: number;
  readonly message: string;
}

interface SlideReview {
  readonly slideId: string | null;
  /** All that occurred, in order. */
  readonly captions: readonly { readonly key: string; readonly sentence: string }[];
  /** Failed moves, steps and marked texts that never occur, and false or ambiguous conditions. */
  readonly marks: readonly Mark[];
  /** Each displayed step's line. */
  readonly stepRows: readonly (number | undefined)[];
}

const NO_REVIEW: SlideReview = { slideId: null, captions: [], marks: [], stepRows: [] };

export const useSlideReview = create<SlideReview>()(() => NO_REVIEW);

export function failureMarks(slide: DeckSlide, run = runOf(slide)): readonly Mark[] {
  const { failures } = run ?? {};
  return (["setup", "played"] as const).flatMap((block) =>
    (failures?.[block] ?? []).map((failure) => ({
      row: slide.presented.moveRows[block][failure.index] ?? 0,
      message: failureMessage(failure),
    })),
  );
}

/** The conditions that say `ready` where Kubernetes does not. An author who also writes `believed` knows both. */
function readinessMarks(
  slide: DeckSlide,
  steps: readonly SlideStep[],
  recording: Recording,
): readonly Mark[] {
  const { moveRows, steps: written } = slide.presented;
  const message = moveMessages().notReported;
  const waits = (["setup", "played"] as const).flatMap((block) =>
    (runOf(slide)?.earlyWaits[block] ?? []).map((index) => moveRows[block][index] ?? 0),
  );
  const stated = steps.filter(({ row, claims = [], instant }) => {
    const at = written.find((step) => step.row === row)?.at;
    const texts = [...claims, ...(at?.kind === "when" ? [at.condition] : [])];
    return (
      !texts.some((text) => /\.believed\b/.test(text)) &&
      conditionsOnUnreadyPods(texts, recording, instant).length > 0
    );
  });
  return Array.from(new Set([...waits, ...stated.map(({ row = 0 }) => row)]), (row) => ({ row, message }));
}

let reviewed: readonly SlideStep[] | undefined;

function review(): void {
  const [{ shown, isSwitching }, slide, steps] = [usePresentation.getState(), slideAt(0), shownSteps()];
  const [recording, opening] = [currentRecording(), steps[0]?.instant];
  if (!shown || shown.changes || shown.isPlaceholder) return useSlideReview.setState(NO_REVIEW);
  // After a request, the recording no longer has the later steps.
  if (!slide || !recording || !opening || isSwitching || steps === reviewed || needsReopening()) return;
  reviewed = steps;
  const unmet = [...new Map(steps.map((step) => [step.row, step])).values()].flatMap(
    ({ row = 0, claims = [], instant }) =>
      unmetClaims(claims, recording, opening, instant).map(({ text, value }) => ({
        row,
        message: moveMessages().unmet(text, String(value ?? "")),
      })),
  );
  const beats = shown.plays ? recording.beatsOf({ at: opening.time, done: opening.done }) : [];
  useSlideReview.setState({
    slideId: shown.id,
    captions: beats.map((beat) => ({ key: beat.key, sentence: captionTextOf(beat).sentence })),
    marks: [
      ...failureMarks(slide),
      ...missingSteps(shown, steps),
      ...missingMarks(shown, steps),
      ...unmet,
      ...readinessMarks(slide, steps, recording),
    ],
    stepRows: steps.map(({ row }) => row),
  });
}

// The speaker's cue is published with each drawn or edited step.
useSlide.subscribe(review);
usePresentation.subscribe(() => queueMicrotask(review));
useOutputCount.subscribe(() => {
  reviewed = undefined;
  review();
});
review();
