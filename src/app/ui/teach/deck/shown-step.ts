/** Draws the presented step, and publishes its slide for as long as the stage agrees with it. */
import { deepEqual } from "../../../../shared/data/deep-equal";
import { deckMessages } from "../../../i18n/deck";
import { closeLayer, getLayer, isLayerOpen } from "../../core/navigation/navigation";
import {
  requestOutputs,
  showMomentStep,
  slideOf,
  stepsOfMoment,
  type SlideStep,
} from "../../core/slides/moment-steps";
import { isSeekCancelled, reachPin } from "../../core/playback/time-navigation";
import { isInPast, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { publishLessonContent, useBoard } from "../../core/session/board";
import { useClasses } from "../../core/session/classes";
import { isSameReplay, type Moment } from "../../core/session/moment";
import { currentView, showView } from "../../core/session/moment-view";
import { cueChanged, slideShown, useSlide, type Slide } from "../../core/session/slide";
import { hostedPage, onHostedPageChanged } from "../../core/settings/hosted-page";
import { useUi } from "../../core/settings/ui-store";
import { indexOf } from "./presentation-reducer";
import { dispatch, slideAt, usePresentation } from "./presentation-store";
import { knownMoment } from "./slide-moments";
import { cueOf } from "./speaker-cue";

type Actions = ClusterState["clock"]["marks"];

/** The slide's steps, and the page's state just after one was drawn. */
interface Drawn {
  readonly steps: readonly SlideStep[];
  readonly epoch: number;
  readonly branch: number;
  /** The history's length and the time at the step. */
  readonly done: number;
  readonly time: number;
  /** The slide's own, up to the step. */
  readonly actions: Actions;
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

/** True if the last action is the teacher's, and no other change of theirs precedes it. */
export function endsWithOnlyChange(actions: Actions): boolean {
  const isTeachers = (action: Actions[number]): boolean =>
    drawn?.actions.every((own) => !deepEqual(own, action)) ?? false;
  const last = actions.at(-1);
  return (
    last !== undefined &&
    isTeachers(last) &&
    actions.slice(0, -1).every((one) => one.isRead || !isTeachers(one))
  );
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

/** True if a read has taken the cluster past a later step, so that its output can contradict the picture. */
function hasReadPast(later: readonly SlideStep[]): boolean {
  const { clock, pinned } = useCluster.getState();
  const isPassed = ({ instant: { time, done } }: SlideStep): boolean =>
    pinned?.cluster === "reached" && done <= pinned.done && time > pinned.time && time <= clock.time;
  return later.some(isPassed);
}

function position(): Pick<Slide, "index" | "count"> {
  const state = usePresentation.getState();
  return { index: indexOf(state), count: state.deck.slides.length };
}

/** Keeps the slide true after an edit, or when the teacher departs from its step. */
export function publishSlide(): void {
  const { shown, step, isSwitching } = usePresentation.getState();
  if (!drawn || !shown || isSwitching) return;
  const prepared = slideOf(shown, drawn.steps, step, position());
  // A tour sets the time of each stop itself.
  const isInterrupted = hasActed() || ((hasRun() || isInPast(useCluster.getState())) && !isLayerOpen("tour"));
  const hasOtherCaption = walkState() !== drawn.walk;
  const isStillAsked = prepared.question?.state === "asked" && !hasActed() && !hasOtherCaption;
  const { offer } = useClasses.getState();
  const [own, ...later] = drawn.steps.slice(step);
  // The slide has shown these values, so it goes on showing them.
  const secrets = prepared.point?.filter(({ kind }) => kind === "secret") ?? [];
  const hasLinks = (prepared.body ?? prepared.lab) !== undefined;
  const slide = {
    ...prepared,
    ...(own &&
      !isStillAsked &&
      hasReadPast(later) && { caption: { ...own.caption, more: deckMessages().readPast } }),
    isEnd: step === drawn.steps.length - 1 && !slideAt(1),
    // A text step gives way to the cluster that the teacher acts on.
    ...(isInterrupted && !shown.body && { body: undefined }),
    ...(hasLinks && hostedPage() && { hostedAt: hostedPage() }),
    ...(hasLinks && offer && { classAt: offer.address, classCode: offer.code }),
    ...(isInterrupted && { isInterrupted, isRecorded: false, elapsed: 0 }),
    // YAML follows the cluster, but a command's output belongs to the step.
    ...(isInterrupted && prepared.code?.kind === "command" && { code: undefined }),
    ...(isInterrupted && prepared.code?.kind === "yaml" && { code: { ...prepared.code, since: drawn.time } }),
    ...((isInterrupted || hasOtherCaption) &&
      !isStillAsked && { caption: null, question: null, point: secrets.length > 0 ? secrets : undefined }),
  };
  if (!deepEqual(slide, useSlide.getState().slide)) slideShown(slide);
}

onHostedPageChanged(publishSlide);
useClasses.subscribe(publishSlide);

export function publishNotes(): void {
  const { deck, step, shown } = usePresentation.getState();
  if (drawn) cueChanged(cueOf(deck.slides, position().index, drawn.steps[step + 1]));
  if (!isLayerOpen("lesson"))
    publishLessonContent({ ...useBoard.getState(), speakerNotes: shown?.notes ?? "" });
}

/** Sequence and the replica chart draw the cluster's whole run, which must then end at the displayed step. */
export function hideLaterSteps(): void {
  const prepared = drawn?.steps[usePresentation.getState().step]?.view;
  if (!prepared) return;
  const { gap, diagram } = currentView();
  if ((gap && !prepared.gap) || (diagram.view === "sequence" && prepared.diagram.view !== "sequence"))
    reachPin().catch((error: unknown) => isSeekCancelled(error) && showView(prepared));
}

/** On the projector, the terminal has the code panel's place, which the next step needs again. */
export function closeSlideTerminal(): void {
  if (useUi.getState().present && getLayer("dock")?.tab === "kubectl") closeLayer("dock");
}

export function drawStep(steps: readonly SlideStep[], step: number): void {
  const { shown } = usePresentation.getState();
  if (!shown) return;
  // The changes that follow are not the teacher's.
  forgetStep();
  closeSlideTerminal();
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
    actions: clock.marks.filter((mark) => mark.done < done),
    branch: branches.current,
    isPinned: pinned !== null,
    walk: walkState(),
  };
  publishSlide();
  publishNotes();
}

/** Shows the edits of the slide on the stage. @returns false if they need a new replay */
export function adoptEdits(): boolean {
  const [{ shown, step }, slide] = [usePresentation.getState(), slideAt(0)];
  if (!drawn || !shown || !slide) return true;
  const known = knownMoment(slide);
  const edited = known && { ...known, recording: shown.recording };
  if (!edited || edited.time !== shown.time || !isSameReplay(edited, shown)) return false;
  const stepsIn = (moment: Moment): unknown => [
    stepsOfMoment({ ...moment, title: "", plays: undefined }),
    moment.plays,
  ];
  // After a request, the recording no longer has the later steps. The teacher's own changes stay until a press.
  const isIntact = !needsReopening();
  if (!isIntact && !hasActed() && !deepEqual(stepsIn(edited), stepsIn(shown))) return false;
  dispatch({ type: "words-edited", moment: edited });
  if (isIntact) {
    const [steps, before] = [stepsOfMoment(edited), drawn.steps[step]];
    const at = Math.min(step, steps.length - 1);
    const pictureOf = (one?: SlideStep): unknown => [one?.instant, one?.view, one?.beat?.id];
    drawn = { ...drawn, steps };
    if (at === step && deepEqual(pictureOf(steps[at]), pictureOf(before))) requestOutputs(edited, steps, at);
    else drawStep(steps, at);
  }
  publishSlide();
  publishNotes();
  return true;
}
