/** Replays the slides that the next press may need, in the background. */
import { isSharedUnasked } from "../../core/persistence/sensitive-content";
import { preparedRun, prepareMoment, retainPrepared, type Moment } from "../../core/session/moment";
import { nextSlidePrepared } from "../../core/session/slide";
import { loadOutputs } from "../../core/slides/command-output";
import type { DeckSlide } from "./catalog";
import { indexAfter, indexOf } from "./presentation-reducer";
import { dispatch, slideAt, usePresentation } from "./presentation-store";
import { needsReopening, publishNotes, shownSteps } from "./shown-step";
import { knownMoment, loadMoment } from "./slide-moments";

/** Leaves CPU time for the first frames of the slide that has just opened. */
const PREPARE_DELAY_MS = 300;

let latestTimer: ReturnType<typeof setTimeout> | undefined;
let loading: AbortController | undefined;

/** The likeliest first. After a request, the shown slide must open again. */
function neighbors(): readonly DeckSlide[] {
  const { step } = usePresentation.getState();
  const reopened = [step < shownSteps().length - 1 ? 0 : 1, step > 0 ? 0 : -1];
  return (needsReopening() ? reopened : [1, -1]).flatMap((offset) => slideAt(offset) ?? []);
}

/** Gives up the workers of all other prepared slides. */
export const retainSlides = (slides: readonly DeckSlide[]): void =>
  retainPrepared(slides.flatMap((slide) => knownMoment(slide) ?? []));

/** A longer history would delay the entries of the current slide. */
const MAX_ANNOUNCED_CHARS = 256 * 1024;

/** Lets the devices of a class prepare the next slide too. */
function announce(moment: Moment): void {
  const { session } = moment;
  const prepared = session.length <= MAX_ANNOUNCED_CHARS && isSharedUnasked(session) && preparedRun(moment);
  const state = usePresentation.getState();
  if (prepared) nextSlidePrepared({ index: indexAfter(state.deck, indexOf(state), 1), ...prepared });
}

async function prepareSlide(slide: DeckSlide, signal: AbortSignal, isStale: () => boolean): Promise<boolean> {
  // A slide that cannot be loaded is reported when it is opened.
  const moment = await loadMoment(slide, signal).catch(() => undefined);
  if (!moment || isStale() || !(await prepareMoment(moment))) return false;
  if (slide === slideAt(1)) announce(moment);
  const { command: line, time } = moment;
  if (line !== undefined) await loadOutputs(moment, [{ line, time }], () => !isStale());
  return true;
}

/** Prepares one slide at a time, so that the next one is ready as early as possible. */
export function prepareNeighbors(): void {
  const prepare = async (): Promise<void> => {
    // Discarding a slide could cancel the switch, which calls this again when it ends.
    const isStale = (): boolean => usePresentation.getState().isSwitching || latestTimer !== timer;
    if (isStale()) return;
    const [slides, next, earlier] = [neighbors(), slideAt(1), loading];
    const { signal } = (loading = new AbortController());
    // Only after the first slide is requested again, so that moves that it still needs keep running.
    queueMicrotask(() => earlier?.abort());
    retainSlides(next ? [...slides, next] : slides);
    for (const slide of slides) {
      const isReady = await prepareSlide(slide, signal, isStale);
      if (isStale()) return;
      if (slide !== next) continue;
      dispatch({ type: "next-prepared", isReady });
      publishNotes();
      // With its moves already run, that slide needs only a replay when it becomes the next. They run before the
      // previous slide takes their worker, so that three workers suffice.
      const later = slideAt(2);
      if (later) await loadMoment(later, signal).catch(() => undefined);
      if (isStale()) return;
    }
  };
  clearTimeout(latestTimer);
  const timer = (latestTimer = setTimeout(() => void prepare(), PREPARE_DELAY_MS));
}
