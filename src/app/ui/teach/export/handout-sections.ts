/** Decides which picture and which text of a deck's slide a handout has. */
import type { DisplayedQuestion } from "../../../../shared/contracts/slides";
import type { HandoutText, Slide, StepCaption } from "./types";

export interface HandoutContents {
  /** For a deck's handout. If false, a slide with a question ends at that question. */
  readonly answers: boolean;
  /** Adds the speaker notes to a deck's handout. */
  readonly notes: boolean;
}

export const DEFAULT_CONTENTS: HandoutContents = { answers: true, notes: false };

export interface HandoutSection extends Omit<HandoutText, "question"> {
  readonly question: Omit<DisplayedQuestion, "state"> | undefined;
  readonly notes: string;
}

/** A slide with a question has two pictures: of the open question, and of its last step. Keeps one of them. */
export const handoutSlides = <T extends Pick<Slide, "handout" | "choices">>(
  slides: readonly T[],
  withAnswers: boolean,
): readonly T[] => slides.filter(({ handout, choices }) => !handout?.question || withAnswers === !choices);

/** A step without a caption repeats the title, and one that changes only the picture repeats the caption before it. */
function withoutRepeats(
  captions: readonly StepCaption[],
  title: string,
  before?: StepCaption,
): StepCaption[] {
  const kept: StepCaption[] = [];
  let elapsed = 0;
  for (const caption of captions) {
    const { sentence, more } = caption;
    const previous = kept.at(-1) ?? before;
    elapsed += caption.elapsed;
    if ((sentence === title && !more) || (sentence === previous?.sentence && more === previous.more))
      continue;
    kept.push({ sentence, more, elapsed });
    elapsed = 0;
  }
  return kept;
}

/** Beside an open question, omits all that the class has not seen yet, since any of it may contain the answer. */
export function sectionOf(
  { index, title, body, texts, question, prose, ...steps }: HandoutText,
  { choices, notes }: Pick<Slide, "choices" | "notes">,
  withNotes: boolean,
): HandoutSection {
  const captions = withoutRepeats(steps.captions, title);
  const seen = { index, title, body, texts, captions };
  if (question && choices) return { ...seen, question: { ...question, right: null }, outcome: [], notes: "" };
  const outcome = withoutRepeats(steps.outcome, title, captions.at(-1));
  return { ...seen, question, outcome, prose, notes: withNotes ? notes : "" };
}
