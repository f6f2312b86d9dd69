/**
 * The lesson player: sets up the cluster, waits for the quiz answer, and checks the learner's work against the
 * goals. It uses only actions that are also available to users.
 */
import { shallow } from "zustand/shallow";
import { withNames, type CheckContext, type Verdict } from "../../lessons/judge/check-evaluator";
import type { LearnerMistake } from "../../lessons/judge/mistakes";
import type { MarkView } from "../../worker/protocol/protocol";
import { attempt } from "../actions/requests";
import { registerLessonActions } from "../store/board";
import { useCluster } from "../store/cluster-store";
import type { MutableScene } from "../store/indexed-scene";
import { leaveInside, lookInside } from "../store/inside";
import { currentRecording, onSceneRecorded } from "../store/displayed-scene";
import { send } from "../store/session";
import { switchToBranch } from "../store/time-navigation";
import { closePanel, select, setPanelOpen, useUi } from "../store/ui-store";
import { afterStory, isQuiet } from "./after-story";
import { clearOutputCache } from "./lesson-shell";
import { showFaultPollResults } from "./fault-poll";
import { loadResumeState, persistResumeState } from "./resume-state";
import { closeDemoTerminal, openTerminalFor } from "./demo-terminal";
import { passTime, LESSON_WAIT_TIMEOUT, sceneNow, SECOND } from "./moves";
import { INITIAL_STEP_STATE, currentStepOf, usePlayer } from "./player-state";
import { markLessonsDone, saveLessonPosition } from "./progress";
import { LessonNavigator } from "./lesson-navigator";
import { lessonsOf, type CatalogLesson } from "./catalog";
import { resetView, showViewOf } from "./step-view";

const { setState: set, getState: get } = usePlayer;

let lessonNavigator: LessonNavigator | undefined;
/** The last lesson played. Cleared when the panel closes. */
let lastPlayed: { readonly id: string; readonly session: number } | undefined;
/** Incremented on each navigation, so that async work can detect that it is stale. */
let generation = 0;
/** Resolves when the current step is set up. Requests made earlier wait for it. */
let stepSetup: Promise<void> = Promise.resolve();

/** Set while a solved step waits for narration to finish. */
let cancelNarrationWait: (() => void) | undefined;

function stopAwaitingNarration(): void {
  cancelNarrationWait?.();
  cancelNarrationWait = undefined;
}

/** Random, so that it is unique across tabs and reloads. */
const newQuestionId = (): string =>
  crypto.getRandomValues(new Uint32Array(3)).reduce((name, part) => name + part.toString(36), "");

export function showLessonList(): void {
  generation += 1;
  lessonNavigator = undefined;
  stopAwaitingNarration();
  endFastForward();
  closeDemoTerminal();
  set({ playing: null, faulty: null });
}

export function closeLessons(): void {
  showLessonList();
  lastPlayed = undefined;
  closePanel("learning");
}

export async function openLesson(entry: CatalogLesson, step = 0): Promise<void> {
  endFastForward();
  select(null);
  lessonNavigator = new LessonNavigator(
    entry.lesson,
    lastPlayed?.id === entry.id ? undefined : lastPlayed?.session,
  );
  set({ playing: entry, faulty: null, ...INITIAL_STEP_STATE });
  await toStep(Math.min(step, entry.lesson.steps.length - 1));
}

/** Like `openLesson`, but resumes the step's saved state after a page reload. */
export async function reopenLesson(entry: CatalogLesson, step: number): Promise<void> {
  const saved = loadResumeState(entry.id, step);
  if (saved === undefined) return openLesson(entry, step);
  const nav = new LessonNavigator(entry.lesson);
  lessonNavigator = nav;
  const ownGeneration = ++generation;
  const { phase, asked, answer, names } = saved;
  set({ playing: entry, faulty: null, ...INITIAL_STEP_STATE, step, phase, asked, answer, names });
  stepSetup = nav.resume(saved.road, saved.session);
  try {
    await stepSetup;
  } catch {
    // A session saved by another build may not replay, so restart the step.
    if (generation === ownGeneration) await openLesson(entry, step);
    return;
  }
  if (generation !== ownGeneration) return;
  set({ mishaps: nav.failures, ready: true });
  openStepView(phase === "predict");
  rememberPlace();
  onScene(sceneNow());
  if (saved.plays) await send({ t: "play" });
}

/** Switches to an edited version of the current lesson, staying on the same step. */
export async function changeLesson(entry: CatalogLesson): Promise<void> {
  const { playing, phase, step, ready, answer } = get();
  if (!ready || lessonNavigator?.adoptEditedLesson(entry.lesson) !== true) {
    await openLesson(entry, step);
    return;
  }
  stopAwaitingNarration();
  const question = entry.lesson.steps[step]?.question;
  const chosen = playing?.lesson.steps[step]?.question?.answers[answer ?? -1];
  const at = question?.answers.findIndex(({ text }) => text === chosen?.text) ?? -1;
  set({
    playing: entry,
    faulty: null,
    phase: question !== undefined && phase === "predict" ? "predict" : "work",
    answer: at < 0 ? null : at,
    verdicts: [],
  });
  openStepView(phase === "predict");
  rememberPlace();
  onScene(sceneNow());
}

/** @returns a function that stops saving */
export const startSavingResumeState = (): (() => void) =>
  persistResumeState(() => lessonNavigator?.milestones ?? []);

/** The context in which the current step's conditions are evaluated. */
export const currentConditionContext = (): CheckContext | undefined =>
  lessonNavigator?.watch?.conditionContext(sceneNow());

function rememberPlace(): void {
  const { playing, step } = get();
  if (playing === null) return;
  const { id, lesson, source } = playing;
  saveLessonPosition({ id, title: lesson.title, step, ...(source === undefined ? {} : { source }) });
}

/** Whether the list view was active when the step began. Restored when the step is restarted. */
let wasList = false;

/** Goes to any step, running the setup and solution of skipped steps. */
export async function toStep(at: number): Promise<void> {
  const nav = lessonNavigator;
  const step = get().playing?.lesson.steps[at];
  if (nav === undefined || step === undefined) return;
  const ownGeneration = ++generation;
  if (at === get().step && get().asked !== "") setPanelOpen("list", wasList);
  else wasList = useUi.getState().list;
  stopAwaitingNarration();
  endFastForward();
  clearStage();
  leaveInside();
  resetView();
  closeDemoTerminal();
  clearOutputCache();
  const phase = step.question === undefined ? "work" : "predict";
  set({ ...INITIAL_STEP_STATE, names: nav.names, step: at, phase, asked: newQuestionId() });
  rememberPlace();
  stepSetup = nav.toStep(at, () => generation === ownGeneration);
  await stepSetup;
  if (generation !== ownGeneration) return;
  set({ names: nav.names, mishaps: nav.failures, ready: true });
  openStepView(true);
  if (get().phase === "work") await beginWork();
}

/** Opens the step's view. If the task is still to be done, hides earlier rounds that would reveal the result. */
function openStepView(isAtBeginning: boolean): void {
  const step = currentStepOf(get());
  if (step === undefined) return;
  const { inside, moves } = step;
  const since = isAtBeginning && moves.length > 0 ? sceneNow().time : undefined;
  showViewOf(step);
  if (inside) lookInside({ ...inside, host: inside.host && withNames(inside.host, get().names), since });
}

/** Resumes playback, unless there are poll results to show first. */
async function beginWork(): Promise<void> {
  if (!showFaultPollResults()) await send({ t: "play" });
}

/** Records the quiz answer and resumes the run. */
export function predict(answer: number | null): void {
  set({ answer, phase: "work" });
  if (get().ready) attempt("", beginWork());
}

/** Closes "What if", which covers the stage. */
const clearStage = (): void => closePanel("wondering");

/** Shows the stage and resumes playback. */
export async function resumeWork(): Promise<void> {
  clearStage();
  await send({ t: "play" });
}

/**
 * Runs the solution from the start of the step, as ordinary actions that can be undone. The learner's attempt is
 * kept as a branch.
 */
export async function showMe(): Promise<void> {
  const nav = lessonNavigator;
  const step = currentStepOf(get());
  if (nav === undefined || step === undefined || get().showing) return;
  const ownGeneration = generation;
  const isCurrent = (): boolean => generation === ownGeneration;
  stopAwaitingNarration();
  clearStage();
  set({ showing: true, aside: null, mishaps: [] });
  try {
    await stepSetup;
    const before = useCluster.getState();
    const own = before.branches.current;
    const begun = async (): Promise<void> => {
      const { session, branches } = useCluster.getState();
      const isAside = session === before.session && branches.current !== own;
      set({ names: nav.names, aside: isAside ? own : null });
      openStepView(true);
      openTerminalFor(step);
      await send({ t: "play" });
    };
    await nav.show(begun, isCurrent);
    if (!isCurrent()) return;
    set({ mishaps: nav.failures });
    await send({ t: "play" });
  } finally {
    if (isCurrent()) set({ showing: false });
  }
}

/** Runs an incident's solution, then advances time until its checks have held long enough. */
export async function giveUp(): Promise<void> {
  const ownGeneration = generation;
  const isCurrent = (): boolean => generation === ownGeneration;
  endFastForward();
  await showMe();
  if (!isCurrent()) return;
  set({ showing: true });
  try {
    await passTime(LESSON_WAIT_TIMEOUT, () => lessonNavigator?.watch?.isSolved ?? true, isCurrent);
    if (isCurrent()) await send({ t: "play" });
  } finally {
    if (isCurrent()) set({ showing: false });
  }
}

/** User actions since the step began, excluding its setup. */
export const currentStepActions = (): readonly MarkView[] => lessonNavigator?.watch?.actions ?? [];

/** Returns to the learner's attempt from before "Show me". */
export async function restoreLearnerBranch(): Promise<void> {
  const { aside } = get();
  if (aside === null) return;
  set({ aside: null });
  await switchToBranch(aside);
  set({ phase: "work", verdicts: [] });
}

/** Wall time that a fast-forward takes, slow enough to follow. */
const FAST_FORWARD_SECONDS = 8;

/** End time of the step's wait. Undefined if it has none or a fast-forward is already running. */
function waitsUntil(): number | undefined {
  const wait = currentStepOf(get())?.wait;
  if (wait === undefined || get().hurry !== null) return undefined;
  const { time } = useCluster.getState().clock;
  return (wait.isMost ? time : (lessonNavigator?.watch?.since ?? time)) + wait.seconds * SECOND;
}

/** Fast-forwards through the step's wait. */
export async function fastForwardStep(): Promise<void> {
  const { clock } = useCluster.getState();
  const until = waitsUntil();
  if (until === undefined) return;
  const speed = Math.max(5, Math.ceil((until - clock.time) / SECOND / FAST_FORWARD_SECONDS));
  set({ hurry: { from: clock.time, until, before: clock.pace } });
  await send({ t: "pace", pace: { mode: "speed", speed } });
  await send({ t: "play" });
}

/** Restores the previous pace. */
function endFastForward(): void {
  const { hurry } = get();
  if (hurry === null) return;
  set({ hurry: null });
  attempt("", send({ t: "pace", pace: hurry.before }));
}

/** Ends the fast-forward and pauses, so that the user can inspect the cluster. */
export function pauseFastForward(): void {
  endFastForward();
  attempt("", send({ t: "pause" }));
}

/** The next lesson in the selected course. */
export function lessonAfter(): CatalogLesson | undefined {
  const { playing, course } = get();
  if (playing === null) return undefined;
  const others = lessonsOf(course);
  const at = others.findIndex(({ id }) => id === playing.id);
  return at < 0 ? undefined : others[at + 1];
}

/** Advances to the task, the next step or the next lesson. */
async function advance(): Promise<void> {
  const { phase, step, playing } = get();
  const next = lessonAfter();
  if (phase === "predict") predict(null);
  else if (step + 1 < (playing?.lesson.steps.length ?? 0)) await toStep(step + 1);
  else if (next !== undefined) await openLesson(next);
}

/** True while a caption or a past instant is shown. A click then goes to the next caption. */
const isCaptionShown = ({ clock, looking }: ReturnType<typeof useCluster.getState>): boolean =>
  looking !== null || (clock.playing && clock.speed === 0);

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
  if (playing === null || !useUi.getState().learning || isCaptionShown(useCluster.getState())) return false;
  if (phase === "why" && performance.now() - explainedAt < CLICK_GUARD_MS) return true;
  if (phase !== "work") attempt("", advance());
  else if (!ready || showing) return false;
  else if (!acted && currentStepOf(get())?.moves.length !== 0) attempt("", showMe());
  else if (isQuiet() && (waitsUntil() ?? 0) > useCluster.getState().clock.time)
    attempt("", fastForwardStep());
  else return false;
  return true;
}

registerLessonActions({
  click,
  close: closeLessons,
  "next-step": () => attempt("", advance()),
  "show-me": () => attempt("", showMe()),
});

const isSame = (a: readonly Verdict[], b: readonly Verdict[]): boolean =>
  a.length === b.length && a.every((one, i) => shallow(one, b[i]));

/** Built-in hints for mistakes reveal the solution, so incidents show only their author's hints. */
const showableMistake = (
  slip: LearnerMistake | undefined,
  { lesson }: CatalogLesson,
): LearnerMistake | null => (slip && (lesson.kind !== "incident" || slip.key === "foreseen") ? slip : null);

function onScene(scene: MutableScene): void {
  if (lessonNavigator === undefined) return;
  lessonNavigator.observe(scene);
  const { ready, phase, playing, step, hurry, ...before } = get();
  const { watch, isOffTrack: astray } = lessonNavigator;
  if (!ready || playing === null || watch === undefined) return;
  if (!astray) lastPlayed = { id: playing.id, session: useCluster.getState().session };
  if (astray !== before.astray) set({ astray });
  if (hurry !== null && scene.time >= hurry.until) endFastForward();
  if (phase !== "work") return;
  const { verdicts } = watch;
  const acted = watch.since !== undefined;
  // Undoing the action reopens the step.
  if (astray || (before.acted && !acted)) stopAwaitingNarration();
  // Once solved, the step stays solved whatever happens next.
  if (astray || cancelNarrationWait !== undefined) return;
  if (acted !== before.acted || !isSame(verdicts, before.verdicts)) set({ verdicts, acted });
  const slip = watch.isSolved || before.showing ? null : showableMistake(watch.findMistake(scene), playing);
  if (JSON.stringify(slip) !== JSON.stringify(before.slip)) set({ slip });
  if (!watch.isSolved) return;
  endFastForward();
  cancelNarrationWait = afterStory(() => {
    stopAwaitingNarration();
    explainedAt = performance.now();
    set({ phase: "why" });
  });
  if (step < playing.lesson.steps.length - 1) return;
  markLessonsDone(playing.id);
  saveLessonPosition(null);
}

onSceneRecorded(onScene);
// Re-check when the actions change: they arrive after their frame, and a paused cluster sends no frame after an
// undo.
useCluster.subscribe(({ clock: { marks } }, before) => {
  const now = marks === before.clock.marks ? undefined : currentRecording();
  if (now !== undefined) onScene(now.head.scene);
});
