/** Lets a deck open at a text step while that slide's moves have yet to run, which can take seconds. */
import type { DeckSlide } from "./catalog";
import type { DeckMoment } from "./kept-slide";
import { knownMoment, loadMoment } from "./slide-moments";

/** @returns the step's text on a cluster without moves; undefined for a picture, or if the slide is ready */
export async function loadPlaceholder(
  slide: DeckSlide | undefined,
  step: number,
): Promise<DeckMoment | undefined> {
  const shown = slide?.presented.steps[step];
  if (!slide || !shown?.body || shown.body.reveal || knownMoment(slide)) return undefined;
  const { presented } = slide;
  if (presented.session !== undefined || presented.question) return undefined;
  const steps = presented.steps.map(({ row }) => ({ ...shown, row, at: { kind: "same" } as const }));
  const script = { ...presented.script, earlier: [], setup: [], played: [] };
  return loadMoment({ ...slide, presented: { ...presented, script, steps } });
}
