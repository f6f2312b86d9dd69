/** Draws the presented step, and publishes its slide for as long as the stage agrees with it. */
import { deepEqual } from "../../../../shared/data/deep-equal";
import { isLayerOpen } from "../../core/navigation/navigation";
import { showMomentStep, slideOf, stepsOfMoment, type SlideStep } from "../../core/playback/moment-steps";
import { isSeekCancelled, reachPin } from "../../core/playback/time-navigation";
import { isInPast, useCluster } from "../../core/scene/cluster-store";
import { publishLessonContent, useBoard } from "../../core/session/board";
import { currentView, showView } from "../../core/session/moment";
import { cueChanged, slideShown, useSlide, type Slide } from "../../core/session/slide";
import { useUi } from "../../core/settings/ui-store";
import { indexOf } from "./presentation-reducer";
import { dispatch, slideAt, usePresentation } from "./presentation-store";
import { cueOf } from "./speaker-cue";

/** The slide's steps, and the page's state just after one was drawn. */
interface Drawn {
  readonly steps: readonly SlideStep[];
  readonly epoch: number;
  readonly branch: number;
  /** The history's length and the time at the step. */
  readonly done: number;
  readonly time: number;
  readonly isPinned: boolean;
  readonly walk: string;
}

/** Reading takes simulated time. After this much, a slide that is not pinned counts as having run (µs). */
const MAX_READ_DRIFT = 1_000_000;

let drawn: Drawn | undefined;

/** Empty while no step is drawn. */
export const shownSteps = (): readonly SlideStep[] => drawn?.steps ?? [];
export const forgetStep = (): void => void (drawn = undefined);

/** A text that changes with the displayed stop, station or row. */
function walkState(): string {
  const { tour, inside, diagram } = currentView();
  return JSON.stringify([tour, inside?.path, inside?.station, diagram.row]);
}

/** True if the teacher has changed the cluster, or undone something. Reading does not count. */
export function hasActed(): boolean {
  const { clock, epoch, rewinding, pinned } = useCluster.getState();
  if (!drawn || pinned) return false;
  const lastWrite = clock.marks.findLast(({ isRead }) => !isRead);
  return epoch !== drawn.epoch || rewinding > 0 || (lastWrite?.done ?? -1) >= drawn.done;
}

function hasRun(): boolean {
  const { clock, pinned } = useCluster.getState();
  return drawn !== undefined && !pinned && (drawn.isPinned || clock.time - drawn.time > MAX_READ_DRIFT);
}

/** True if the cluster no longer has the slide's run, so that another step needs a new replay. */
export function needsReopening(): boolean {
  const { branches, rewinding } = useCluster.getState();
  return hasActed() || hasRun() || rewinding > 0 || branches.current !== drawn?.branch;
}

function position(): Pick<Slide, "index" | "count"> {
  const state = usePresentation.getState();
  return { index: indexOf(state), count: state.deck.moments.length };
}

/** Keeps the slide true after an edit, or when the teacher departs from its step. */
export function publishSlide(): void {
  const { shown, step, isSwitching } = usePresentation.getState();
  if (!drawn || !shown || isSwitching) return;
  const { title } = slideAt(0) ?? shown;
  const prepared = slideOf({ ...shown, title }, drawn.steps, step, position());
  // A tour sets the time of each stop itself.
  const isInterrupted = hasActed() || ((hasRun() || isInPast(useCluster.getState())) && !isLayerOpen("tour"));
  const hasOtherCaption = walkState() !== drawn.walk;
  const isStillAsked = prepared.question?.state === "asked" && !hasActed() && !hasOtherCaption;
  const slide = {
    ...prepared,
    ...(isInterrupted && { isInterrupted, isRecorded: false, elapsed: 0 }),
    ...((isInterrupted || hasOtherCaption) && !isStillAsked && { caption: null, question: null }),
  };
  if (!deepEqual(slide, useSlide.getState().slide)) slideShown(slide);
}

export function publishNotes(): void {
  const { deck, step } = usePresentation.getState();
  if (drawn) cueChanged(cueOf(deck.moments, position().index, drawn.steps[step + 1]));
  if (!isLayerOpen("lesson"))
    publishLessonContent({ ...useBoard.getState(), speakerNotes: slideAt(0)?.notes ?? "" });
}

/** Sequence and the replica chart draw the cluster's whole run, which must then end at the displayed step. */
export function hideLaterSteps(): void {
  const prepared = drawn?.steps[usePresentation.getState().step]?.view;
  if (!prepared) return;
  const { gap, diagram } = currentView();
  if ((gap && !prepared.gap) || (diagram.view === "sequence" && prepared.diagram.view !== "sequence"))
    reachPin().catch((error: unknown) => isSeekCancelled(error) && showView(prepared));
}

export function drawStep(steps: readonly SlideStep[], step: number): void {
  const { shown } = usePresentation.getState();
  if (!shown) return;
  // The changes that follow are not the teacher's.
  forgetStep();
  dispatch({ type: "step-shown", step });
  if (useUi.getState().present) dispatch({ type: "step-presented" });
  showMomentStep(shown, steps, step, position());
  const { epoch, branches, pinned, clock } = useCluster.getState();
  const { done, time } = pinned ?? clock;
  drawn = {
    steps,
    epoch,
    done,
    time,
    branch: branches.current,
    isPinned: pinned !== null,
    walk: walkState(),
  };
  publishSlide();
  publishNotes();
}

/** Shows the edited words of the slide on the stage. */
export function adoptEdits(): void {
  const [{ shown, step }, edited] = [usePresentation.getState(), slideAt(0)];
  if (
    drawn &&
    edited &&
    edited.session === shown?.session &&
    edited.time === shown.time &&
    !needsReopening()
  ) {
    drawn = { ...drawn, steps: stepsOfMoment(edited) };
    if (step >= drawn.steps.length) drawStep(drawn.steps, drawn.steps.length - 1);
  }
  publishSlide();
  publishNotes();
}
