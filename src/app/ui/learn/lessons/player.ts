/**
 * The lesson player: sets up the cluster, waits for the quiz answer, and checks the learner's work against the
 * goals. It uses only actions that are also available to users.
 */
import type { CheckContext } from "../../../lessons/judge/check-evaluator";
import type { LearnerMistake } from "../../../lessons/judge/mistakes";
import type { MarkView } from "../../../worker/protocol/protocol";
import { builtInOpened } from "../../core/session/built-in-content";
import { leaveBase } from "../../core/actions/leave-base";
import { attempt } from "../../core/actions/requests";
import { cancelWaitingActions, lockActionsDuring } from "../../core/session/action-lock";
import { isDetour, type Activity } from "../../core/session/activities";
import { useStage } from "../../core/session/stage";
import { registerLessonActions } from "../../core/session/board";
import { useCluster } from "../../core/scene/cluster-store";
import type { MutableScene } from "../../core/scene/indexed-scene";
import { leaveInside } from "../../core/navigation/inside";
import { isLayerOpen, navigate, onLayerClosed, select, setLayerOpen } from "../../core/navigation/navigation";
import { toast, useUi } from "../../core/settings/ui-store";
import { currentRecording, onSceneRecorded } from "../../core/scene/displayed-scene";
import { onTerminalEvent } from "../../core/session/terminal-events";
import { goTo, switchToBranch, isSeekCancelled } from "../../core/playback/time-navigation";
import { backToHomework } from "../panel/way-back";
import { lessonMessages } from "./messages";
import { isQuiet } from "./narration";
import { isCheckingGoals, type PlayerState } from "./player-reducer";
import {
  pauseUntilAction,
  resumeClock,
  syncBreakpoint,
  updateBreakpoint,
  waitsForLearner,
} from "./step-clock";
import { clearOutputCache } from "../../core/moves/lesson-shell";
import { endFastForward, startFastForward, waitsUntil } from "./fast-forward";
import { endingCourse, lessonAfter } from "./next-lesson";
import { showFaultPollResults } from "./fault-poll";
import { currentStepState, loadResumeState, persistResumeState, type StepState } from "./resume-state";
import {
  clearTerminal,
  closeDemoTerminal,
  closeUnusedTerminal,
  openTerminalForDemo,
  openTerminalForTask,
} from "./step-terminal";
import { passTime, LESSON_WAIT_TIMEOUT, sceneNow } from "../../core/moves/moves";
import { play } from "../../core/playback/controls";
import { addTrack, emptyTrack } from "../../core/playback/tracks";
import { useProgress } from "../../core/progress/progress-store";
import { currentStepOf, dispatch, selectCourse, usePlayer } from "./player-state";
import { saveLessonPosition } from "./progress";
import { onLastStepSolved } from "./record-progress";
import { LessonNavigator, type Milestone } from "./lesson-navigator";
import { ALL_LESSONS, HOMEWORK, lessonsOf, type LessonEntry } from "./lesson-registry";
import { showEvidence } from "./evidence/show-evidence";
import { hideMapDetails, resetView, showViewOf } from "./step-view";

const { getState: get } = usePlayer;

let lessonNavigator: LessonNavigator | undefined;
/** The last lesson played. Cleared when the panel closes. */
let lastPlayed: { readonly id: string; readonly session: number | undefined } | undefined;
/** Incremented on each navigation, so that async work can detect that it is stale. */
let generation = 0;
/** True until a step of the newly opened lesson is set up. */
let mustClearTerminal = false;

/** Returns a random id, which is unique across tabs and reloads. */
const newQuestionId = (): string =>
  crypto.getRandomValues(new Uint32Array(3)).reduce((name, part) => name + part.toString(36), "");

/** Ends the current lesson's use of the cluster, in any phase. */
function releaseLesson(): void {
  const { playing } = get();
  if (playing !== null) {
    lastPlayed = { id: playing.id, session: lessonNavigator?.usedSession };
    hideMapDetails();
  }
  lessonNavigator = undefined;
  cancelWaitingActions();
  endFastForward();
}

function leaveLesson(recap: string | null): void {
  const ownGeneration = ++generation;
  const { session } = useCluster.getState();
  const hasStage = (): boolean =>
    useCluster.getState().session === session && !isDetour(useStage.getState().active);
  // An interrupted setup or demonstration may still pause the clock.
  void lessonNavigator?.idle.then(() => generation === ownGeneration && hasStage() && resumeClock());
  releaseLesson();
  closeDemoTerminal();
  dispatch({ type: "lesson-left", recap });
  syncBreakpoint(null);
}

/** Homework has a page of its own, in place of a list and a recap. */
export const showLessonList = (): void => (get().course === HOMEWORK ? backToHomework() : leaveLesson(null));
export const showRecap = (course: string): void =>
  course === HOMEWORK ? backToHomework() : leaveLesson(course);

/** Opens the course's first unfinished lesson. */
export async function startCourse(course: string): Promise<void> {
  const { done } = useProgress.getState();
  const entry = lessonsOf(course).find(({ id }) => !done.includes(id));
  selectCourse(course);
  if (entry !== undefined) await openLesson(entry);
}

/** Blocks user actions until `setup` settles. */
function lockDuring(setup: Promise<void>): Promise<void> {
  lockActionsDuring(setup, () => toast("info", lessonMessages().preparing, lessonMessages().tryAgainSoon));
  return setup;
}

onLayerClosed("lesson", () => {
  leaveLesson(null);
  if (get().course === HOMEWORK) selectCourse(ALL_LESSONS);
  lastPlayed = undefined;
  void leaveBase("lesson");
});

const currentMilestones = (): readonly Milestone[] => lessonNavigator?.milestones ?? [];

/** After a detour, the lesson continues where it was. */
function activityOf({ source, lesson }: LessonEntry): Activity {
  if (source === undefined) builtInOpened(lesson);
  const activity: Activity = {
    kind: "lesson",
    isExternal: source !== undefined,
    capture() {
      const { playing, step } = get();
      const saved = currentStepState(currentMilestones);
      return () => {
        if (playing === null) return;
        const resumed = saved ? resumeLesson(playing, activity, saved) : openLesson(playing, step, true);
        attempt(playing.lesson.title, resumed);
      };
    },
  };
  return activity;
}

/** A step that was only looked up. It does not replace the position at which the learner continues. */
let lookedUp: number | undefined;

export async function openLesson(entry: LessonEntry, step = 0, isLookup = false): Promise<void> {
  lookedUp = isLookup ? step : undefined;
  releaseLesson();
  mustClearTerminal = true;
  select(null);
  lessonNavigator = new LessonNavigator(
    entry.lesson,
    activityOf(entry),
    lastPlayed?.id === entry.id ? undefined : lastPlayed?.session,
  );
  dispatch({ type: "lesson-opened", entry });
  await toStep(Math.min(step, entry.lesson.steps.length - 1));
}

/** Like `openLesson`, but resumes the step's saved state after a page reload. */
export async function reopenLesson(entry: LessonEntry, step: number): Promise<void> {
  const saved = loadResumeState(entry.id, step);
  await (saved ? resumeLesson(entry, activityOf(entry), saved, saved.session) : openLesson(entry, step));
}

async function resumeLesson(
  entry: LessonEntry,
  activity: Activity,
  saved: StepState,
  session?: string,
): Promise<void> {
  const nav = new LessonNavigator(entry.lesson, activity);
  lessonNavigator = nav;
  const ownGeneration = ++generation;
  const { step, phase, asked: questionId, answer, names } = saved;
  dispatch({ type: "lesson-opened", entry, saved: { step, phase, questionId, answer, names } });
  try {
    await lockDuring(nav.resume(step, saved.road, session));
  } catch {
    // A session saved by another build may not replay, so restart the step.
    if (generation === ownGeneration) await openLesson(entry, step);
    return;
  }
  if (generation !== ownGeneration) return;
  dispatch({ type: "setup-finished", names, failures: nav.failures });
  openStepView(phase === "predict");
  rememberPlace();
  checkGoals();
  if (get().phase === "work") openTerminalForTask(currentStepOf(get()));
  if (saved.plays && get().phase === phase) await play();
  else if (phase !== "predict") pauseUntilAction();
}

/** Switches to an edited version of the current lesson, staying on the same step. */
export async function changeLesson(entry: LessonEntry): Promise<void> {
  const { phase, step, ready } = get();
  if (!ready || lessonNavigator?.adoptEditedLesson(entry.lesson) !== true) {
    await openLesson(entry, step);
    return;
  }
  dispatch({ type: "lesson-edited", entry });
  openStepView(phase === "predict");
  rememberPlace();
  checkGoals();
}

/** @returns a function that stops saving */
export const startSavingResumeState = (): (() => void) => persistResumeState(currentMilestones);

/** The context in which the current step's conditions are evaluated. */
export const currentConditionContext = (): CheckContext | undefined =>
  lessonNavigator?.watch?.conditionContext(sceneNow());

function rememberPlace(): void {
  const { playing, step, course } = get();
  if (playing === null || step === lookedUp) return;
  lookedUp = undefined;
  const { id, lesson, source } = playing;
  saveLessonPosition({ id, title: lesson.title, step, ...(source === undefined ? {} : { source }) }, course);
}

/** Whether the list view was active when the step began. Restored when the step is restarted. */
let wasList = false;
/** The state before the first of the pending navigations. */
let stateBeforeNavigation: PlayerState = get();

/** Goes to any step, running the setup and solution of skipped steps. */
export async function toStep(at: number): Promise<void> {
  const nav = lessonNavigator;
  const step = get().playing?.lesson.steps[at];
  if (nav === undefined || step === undefined) return;
  const ownGeneration = ++generation;
  if (get().ready || get().questionId === "") stateBeforeNavigation = get();
  const isNewLesson = get().questionId === "";
  if (at === get().step && !isNewLesson) setLayerOpen({ name: "list" }, wasList);
  else wasList = isLayerOpen("list");
  endFastForward();
  clearStage();
  leaveInside();
  resetView();
  closeUnusedTerminal(isNewLesson ? undefined : step);
  clearOutputCache();
  dispatch({ type: "step-started", names: nav.names, step: at, questionId: newQuestionId() });
  syncBreakpoint(null);
  rememberPlace();
  const setup = nav.toStep(at, () => generation === ownGeneration);
  // The actions that wait for the lock were meant for the new step.
  setup.catch(cancelWaitingActions);
  await lockDuring(setup).catch(restoreIfCancelled(stateBeforeNavigation));
  if (generation !== ownGeneration) return;
  // Clear the terminal after the setup, which prints a notice when it replaces the cluster.
  if (mustClearTerminal || step.cluster) clearTerminal();
  mustClearTerminal = false;
  dispatch({ type: "setup-finished", names: nav.names, failures: nav.failures });
  openStepView(true);
  if (get().phase === "work") beginWork();
}

/** An error handler that ends a navigation whose rewind the user cancelled, and returns to `previous`. */
function restoreIfCancelled(previous: PlayerState): (error: unknown) => void {
  return (error) => {
    if (!isSeekCancelled(error)) throw error;
    const reached = lessonNavigator?.reached ?? -1;
    if (reached < 0) return showLessonList();
    // An earlier navigation has already left that step.
    if (!previous.ready || previous.step !== reached) return attempt("", toStep(reached));
    generation++;
    dispatch({ type: "navigation-cancelled", previous });
    rememberPlace();
    openStepView(false);
    if (previous.phase === "work") beginWork();
  };
}

/** Opens the step's view. If the task is still to be done, hides earlier rounds that would reveal the result. */
function openStepView(isAtBeginning: boolean): void {
  const step = currentStepOf(get());
  if (step === undefined) return;
  const { names, phase } = get();
  showViewOf(step, names, isAtBeginning && step.moves.length > 0 ? sceneNow().time : undefined);
  if (phase === "why") showEvidence();
}

/** Runs the clock, unless the step is solved or the learner has yet to begin. */
function syncPlayback(): void {
  const { playing, phase } = get();
  const watch = lessonNavigator?.watch;
  if (playing === null || watch === undefined) return;
  if (phase === "why" || (!watch.hasBegun && waitsForLearner(playing.lesson, watch.step))) pauseUntilAction();
  else resumeClock();
}

function pauseAtGoal(): void {
  const ownGeneration = generation;
  pauseUntilAction(() => {
    if (generation === ownGeneration) showEvidence();
  });
}

function beginWork(): void {
  openTerminalForTask(currentStepOf(get()));
  if (!showFaultPollResults()) syncPlayback();
  checkGoals();
}

/** Records the quiz answer and shows the task. */
export function predict(answer: number | null): void {
  dispatch({ type: "answered", answer });
  if (get().ready) beginWork();
}

/** Closes "What if", which covers the stage. */
const clearStage = (): void => void navigate({ type: "clear-stage" });

/** Shows the stage and resumes playback. */
export async function resumeWork(): Promise<void> {
  clearStage();
  await play();
}

/**
 * Runs the solution from the start of the step, as ordinary actions that can be undone. The learner's attempt is
 * kept as a branch.
 */
export const showMe = (): Promise<void> => runSolution(false);

/** Runs an incident's solution, then advances time until its checks have held long enough. */
export const giveUp = (): Promise<void> => runSolution(true);

async function runSolution(skipsWait: boolean): Promise<void> {
  const nav = lessonNavigator;
  const step = currentStepOf(get());
  if (nav === undefined || step === undefined || !get().ready || get().showing) return;
  const ownGeneration = generation;
  const isCurrent = (): boolean => generation === ownGeneration;
  endFastForward();
  clearStage();
  const previous = get();
  dispatch({ type: "demo-requested" });
  try {
    const before = useCluster.getState();
    const own = before.branches.current;
    const begun = async (): Promise<void> => {
      const { session, branches } = useCluster.getState();
      const isAside = session === before.session && branches.current !== own;
      dispatch({ type: "demo-started", names: nav.names, aside: isAside ? own : null });
      openStepView(true);
      openTerminalForDemo(step);
      await play();
    };
    await nav.show(begun, isCurrent).catch(restoreIfCancelled(previous));
    if (skipsWait) await passTime(LESSON_WAIT_TIMEOUT, () => get().phase === "why", isCurrent);
  } finally {
    if (isCurrent()) dispatch({ type: "demo-finished", failures: nav.failures });
  }
  if (!isCurrent()) return;
  if (get().phase === "why") pauseAtGoal();
  else await play();
}

/** User actions since the step began, excluding its setup. */
export const currentStepActions = (): readonly MarkView[] => lessonNavigator?.watch?.actions ?? [];

/** Returns to the learner's attempt from before "Show me". */
export async function restoreLearnerBranch(): Promise<void> {
  const { aside } = get();
  if (aside === null) return;
  await switchToBranch(aside);
  dispatch({ type: "attempt-restored" });
  syncPlayback();
}

/** Fast-forwards through the step's wait. */
export const fastForwardStep = (): Promise<void> => startFastForward(lessonNavigator?.watch?.since);

/** Advances to the task, the next step, the recap or the next lesson. */
async function advance(): Promise<void> {
  const { phase, step, playing } = get();
  const next = lessonAfter();
  const ending = endingCourse();
  if (phase === "predict") predict(null);
  else if (step + 1 < (playing?.lesson.steps.length ?? 0)) await toStep(step + 1);
  else if (ending !== undefined) showRecap(ending);
  else if (next !== undefined) await openLesson(next);
}

/** True while a caption or a past instant is shown. A click then goes to the next caption. */
const isCaptionShown = ({ clock, looking }: ReturnType<typeof useCluster.getState>): boolean =>
  looking !== null || clock.pausedAtBeat === true || (clock.playing && clock.speed === 0);

/** A click this soon after the explanation appears was aimed at the previous caption. */
const CLICK_GUARD_MS = 1000;
/** Wall time at which the explanation appeared. */
let explainedAt = -Infinity;

/**
 * Handles a presentation clicker's "next" key.
 * @returns false if the key should advance the caption instead
 */
function click(): boolean {
  const { playing, phase, acted, ready, showing } = get();
  if (playing === null || !isLayerOpen("lesson") || isCaptionShown(useCluster.getState())) return false;
  if (phase === "why" && performance.now() - explainedAt < CLICK_GUARD_MS) return true;
  if (phase !== "work") attempt("", advance());
  else if (!ready) return true;
  else if (showing) return false;
  else if (!acted && currentStepOf(get())?.moves.length !== 0) attempt("", showMe());
  else return skipQuietWait();
  return true;
}

/** Fast-forwards through the step's wait if nothing is being narrated. @returns whether it does */
function skipQuietWait(): boolean {
  const skips =
    isQuiet() && (waitsUntil(lessonNavigator?.watch?.since) ?? 0) > useCluster.getState().clock.time;
  if (skips) attempt("", fastForwardStep());
  return skips;
}

/** Outside of a presentation, the "next" key only asks for the next caption, for which a task's clock must run. */
function onNextKey(): boolean {
  if (useUi.getState().present && click()) return true;
  const state = useCluster.getState();
  if (!isCheckingGoals(get()) || state.looking || state.clock.pausedAtBeat) return false;
  if (get().acted && !get().showing && skipQuietWait()) return true;
  if (!state.clock.playing) resumeClock();
  return false;
}

addTrack("lesson", () => emptyTrack((by) => by > 0 && onNextKey()));

registerLessonActions({
  "next-step": () => attempt("", advance()),
  "show-me": () => attempt("", showMe()),
});

/** Rewinds to just before a mistake's cause, or else restarts the step. */
export async function recoverFrom({ key, cause }: LearnerMistake): Promise<void> {
  endFastForward();
  if (cause) return goTo({ done: cause.done, time: cause.at });
  const { step } = get();
  // The reason may be an action in an earlier step, which the step's checkpoint includes.
  if (step > 0 && (key === "overdue" || lessonNavigator?.milestones.at(-1)?.isStray))
    lessonNavigator?.requireRestart();
  await toStep(step);
}

function onSolved(entry: LessonEntry): void {
  explainedAt = performance.now();
  // A demonstration's remaining commands need the clock, so it pauses when they end.
  if (!get().showing) pauseAtGoal();
  endFastForward();
  if (get().step === entry.lesson.steps.length - 1) onLastStepSolved(entry);
}

/** `StepWatch.hasBegun` as of the previous scene. */
let hadBegun = false;

function onScene(scene: MutableScene): void {
  if (lessonNavigator === undefined) return;
  lessonNavigator.observe(scene);
  const { ready, playing, hurry, showing } = get();
  const { watch, isOffTrack } = lessonNavigator;
  if (!ready || playing === null || watch === undefined) return;
  dispatch({ type: "track-checked", astray: isOffTrack });
  const { verdicts, isSolved, hasBegun } = watch;
  // The worker does not pause on an undo, nor resume on a read-only command or after "What if" has paused it.
  const hasEnteredBranch = hasBegun && useCluster.getState().rewinding > 0;
  const mustSync = hasBegun !== hadBegun && !hasEnteredBranch && !showing;
  hadBegun = hasBegun;
  if (isCheckingGoals(get())) {
    const mistake =
      isSolved || showing ? null : (watch.findMistake(scene, playing.lesson.kind === "incident") ?? null);
    dispatch({ type: "goals-checked", verdicts, acted: watch.since !== undefined, mistake, isSolved });
    if (isSolved) onSolved(playing);
    else if (mustSync) syncPlayback();
  }
  if (hurry !== null && scene.time >= hurry.until) endFastForward();
}

function checkGoals(): void {
  const recording = currentRecording();
  if (recording !== undefined) onScene(recording.head.scene);
  updateBreakpoint(lessonNavigator?.watch);
}

onSceneRecorded(onScene);
onTerminalEvent(({ t }) => {
  if (t === "output" && lessonNavigator?.watch?.readsOutput) queueMicrotask(checkGoals);
});
useCluster.subscribe(({ clock }, before) => {
  // Actions and outcomes arrive after their frame, and a paused cluster sends no frame after an undo.
  const hasGrown = (list: "outcomes" | "kubectlEvents"): boolean =>
    clock[list]?.length !== before.clock[list]?.length;
  if (clock.marks !== before.clock.marks || hasGrown("outcomes") || hasGrown("kubectlEvents")) checkGoals();
  else if (clock !== before.clock) updateBreakpoint(lessonNavigator?.watch);
});
