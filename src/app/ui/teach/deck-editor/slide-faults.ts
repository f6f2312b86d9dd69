/** Finds what is wrong with each slide of a deck, whether or not it is on the stage. */
import { useMemo } from "react";
import { create } from "zustand";
import { deckEditorMessages } from "../../../i18n/deck-editor";
import { acceptStart, startChangeOf, useBaselines, type StartChange } from "../deck/continuations";
import { problemText, type Deck, type DeckSlide } from "../deck/deck-list";
import { usePresentation } from "../deck/presentation-store";
import { keyOf, runOf, useRuns } from "../deck/slide-moments";
import { failureMarks, useSlideReview, type Mark } from "../deck/slide-review";

export interface SlideFault {
  /** False for a warning. */
  readonly isError: boolean;
  /** The edit of another slide that may have caused it. */
  readonly change?: StartChange | undefined;
  /** The first error, failed move or false condition. */
  readonly message?: string | undefined;
}

/** By slide id: the first mark of its last review, which holds as long as it has this recording. */
const useReviewed = create<Readonly<Record<string, { key: string; mark: Mark | undefined }>>>()(() => ({}));

useSlideReview.subscribe(({ slideId, marks }) => {
  const { deck } = usePresentation.getState();
  const slide = deck.slides.find(({ id }) => id === slideId);
  if (!slide) return;
  useReviewed.setState({ [slide.id]: { key: keyOf(slide), mark: marks[0] } });
  // Only the author can tell whether another slide's cluster is the right one.
  if (marks.length === 0 && runOf(slide) && startChangeOf(deck, slide)?.kind === "edited")
    acceptStart(deck, slide);
});

export function changeText(change: StartChange): string {
  const words = deckEditorMessages().start;
  return change.kind === "edited" ? words.edited(change.title) : words.replaced(change.now, change.before);
}

export function faultOf(
  deck: Deck,
  slide: DeckSlide,
  baselines = useBaselines.getState(),
  reviewed = useReviewed.getState(),
  runs = useRuns.getState(),
): SlideFault | undefined {
  const [problem] = slide.written.problems;
  const change = startChangeOf(deck, slide, baselines);
  if (problem) return { isError: true, change, message: problemText(problem) };
  const [failure] = failureMarks(slide, runOf(slide, runs));
  if (failure) return { isError: true, change, message: failure.message };
  const review = reviewed[slide.id];
  const message = review?.mark && review.key === keyOf(slide) ? review.mark.message : undefined;
  return change || message ? { isError: false, change, message } : undefined;
}

/** One for each slide. */
export function useFaults(deck: Deck): readonly (SlideFault | undefined)[] {
  const [baselines, reviewed, runs] = [useBaselines(), useReviewed(), useRuns()];
  return useMemo(
    () => deck.slides.map((slide) => faultOf(deck, slide, baselines, reviewed, runs)),
    [deck, baselines, reviewed, runs],
  );
}
