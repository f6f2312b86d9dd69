/**
 * The lesson player: sets up the cluster, waits for the quiz answer, and checks the learner's work against the
 * goals. It uses only actions that are also available to users.
 */
import { shallow } from "zustand/shallow";
import { withNames, type CheckContext, type Verdict } from "../../lessons/judge/judge";
import type { LearnerMistake } from "../../lessons/judge/slips";
import type { MarkView } from "../../worker/protocol/protocol";
import { attempt } from "../actions/requests";
import { takeLessonDeeds } from "../store/board";
import { useCluster } from "../store/cluster-store";
import type { LiveScene } from "../store/fold";
import { leaveInside, lookInside } from "../store/inside";
import { recorded, witness } from "../store/picture";
import { send } from "../store/session";
import { switchTo } from "../store/time-travel";
import { select, useUi } from "../store/ui-store";
import { afterStory, isQuiet } from "./after-story";
import { forgetAnswers } from "./answers";
import { showBroken } from "./breaking";
import { leftAt, noteLeaving } from "./left";
import { closeLentTerminal, openTerminalFor } from "./lent-terminal";
import { passTime, PATIENCE, sceneNow, SECOND } from "./moves";
import { BEGINNING, stepNow, usePlayer } from "./player-state";
import { noteDone, notePlace } from "./progress";
import { Road } from "./road";
import { lessonsOf, type Shelved } from "./shelf";
import { resetView, showViewOf } from "./step-view";

const { setState: set, getState: get } = usePlayer;

let road: Road | undefined;
/** The last lesson played. Cleared when the panel closes. */
let played: { readonly id: string; readonly session: number } | undefined;
/** Incremented on each navigation, so that async work can detect that it is stale. */
let turn = 0;
/** Resolves when the current step is set up. Requests made earlier wait for it. */
let arriving: Promise<void> = Promise.resolve();

/** Set while a solved step waits for narration to finish. */
let untilTold: (() => void) | undefined;

function stopTelling(): void {
  untilTold?.();
  untilTold = undefined;
}

/** Random, so that it is unique across tabs and reloads. */
const newName = (): string =>
  crypto.getRandomValues(new Uint32Array(3)).reduce((name, part) => name + part.toString(36), "");

export function chooseLessons(): void {
  turn += 1;
  road = undefined;
  stopTelling();
  stopHurry();
  closeLentTerminal();
  set({ playing: null, faulty: null });
}

export function closeLessons(): void {
  chooseLessons();
  played = undefined;
  useUi.setState({ learning: false });
}

export async function openLesson(shelved: Shelved, step = 0): Promise<void> {
  stopHurry();
  select(null);
  road = new Road(shelved.lesson, played?.id === shelved.id ? undefined : played?.session);
  set({ playing: shelved, faulty: null, ...BEGINNING });
  await toStep(Math.min(step, shelved.lesson.steps.length - 1));
}

/** Like `openLesson`, but resumes the step's saved state after a page reload. */
export async function reopenLesson(shelved: Shelved, step: number): Promise<void> {
  const left = leftAt(shelved.id, step);
  if (left === undefined) return openLesson(shelved, step);
  const way = new Road(shelved.lesson);
  road = way;
  const mine = ++turn;
  const { phase, asked, answer, names } = left;
  set({ playing: shelved, faulty: null, ...BEGINNING, step, phase, asked, answer, names });
  arriving = way.resume(left.road, left.session);
  try {
    await arriving;
  } catch {
    // A session saved by another build may not replay, so restart the step.
    if (turn === mine) await openLesson(shelved, step);
    return;
  }
  if (turn !== mine) return;
  set({ mishaps: way.mishaps, ready: true });
  showPicture(phase === "predict");
  rememberPlace();
  look(sceneNow());
  if (left.plays) await send({ t: "play" });
}

/** Switches to an edited version of the current lesson, staying on the same step. */
export async function changeLesson(shelved: Shelved): Promise<void> {
  const { playing, phase, step, ready, answer } = get();
  if (!ready || road?.takesOver(shelved.lesson) !== true) {
    await openLesson(shelved, step);
    return;
  }
  stopTelling();
  const question = shelved.lesson.steps[step]?.question;
  const chosen = playing?.lesson.steps[step]?.question?.answers[answer ?? -1];
  const at = question?.answers.findIndex(({ text }) => text === chosen?.text) ?? -1;
  set({
    playing: shelved,
    faulty: null,
    phase: question !== undefined && phase === "predict" ? "predict" : "work",
    answer: at < 0 ? null : at,
    verdicts: [],
  });
  showPicture(phase === "predict");
  rememberPlace();
  look(sceneNow());
}

/** @returns a function that stops saving */
export const rememberWay = (): (() => void) => noteLeaving(() => road?.milestones ?? []);

/** The context in which the current step's conditions are evaluated. */
export const sightNow = (): CheckContext | undefined => road?.watch?.sight(sceneNow());

function rememberPlace(): void {
  const { playing, step } = get();
  if (playing === null) return;
  const { id, lesson, source } = playing;
  notePlace({ id, title: lesson.title, step, ...(source === undefined ? {} : { source }) });
}

/** Whether the list view was active when the step began. Restored when the step is restarted. */
let wasList = false;

/** Goes to any step, running the setup and solution of skipped steps. */
export async function toStep(at: number): Promise<void> {
  const way = road;
  const step = get().playing?.lesson.steps[at];
  if (way === undefined || step === undefined) return;
  const mine = ++turn;
  if (at === get().step && get().asked !== "") useUi.setState({ list: wasList });
  else wasList = useUi.getState().list;
  stopTelling();
  stopHurry();
  clearStage();
  leaveInside();
  resetView();
  closeLentTerminal();
  forgetAnswers();
  const phase = step.question === undefined ? "work" : "predict";
  set({ ...BEGINNING, names: way.names, step: at, phase, asked: newName() });
  rememberPlace();
  arriving = way.toStep(at, () => turn === mine);
  await arriving;
  if (turn !== mine) return;
  set({ names: way.names, mishaps: way.mishaps, ready: true });
  showPicture(true);
  if (get().phase === "work") await beginWork();
}

/** Opens the step's view. If the task is still to be done, hides earlier rounds that would reveal the result. */
function showPicture(isAtBeginning: boolean): void {
  const step = stepNow(get());
  if (step === undefined) return;
  const { inside, moves } = step;
  const since = isAtBeginning && moves.length > 0 ? sceneNow().time : undefined;
  showViewOf(step);
  if (inside) lookInside({ ...inside, host: inside.host && withNames(inside.host, get().names), since });
}

/** Resumes playback, unless there are poll results to show first. */
async function beginWork(): Promise<void> {
  if (!showBroken()) await send({ t: "play" });
}

/** Records the quiz answer and resumes the run. */
export function predict(answer: number | null): void {
  set({ answer, phase: "work" });
  if (get().ready) attempt("", beginWork());
}

/** Closes "What if", which covers the stage. */
const clearStage = (): void => useUi.setState({ wondering: false });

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
  const way = road;
  const step = stepNow(get());
  if (way === undefined || step === undefined || get().showing) return;
  const mine = turn;
  const wanted = (): boolean => turn === mine;
  stopTelling();
  clearStage();
  set({ showing: true, aside: null, mishaps: [] });
  try {
    await arriving;
    const before = useCluster.getState();
    const own = before.branches.current;
    const begun = async (): Promise<void> => {
      const { session, branches } = useCluster.getState();
      const isAside = session === before.session && branches.current !== own;
      set({ names: way.names, aside: isAside ? own : null });
      showPicture(true);
      openTerminalFor(step);
      await send({ t: "play" });
    };
    await way.show(begun, wanted);
    if (!wanted()) return;
    set({ mishaps: way.mishaps });
    await send({ t: "play" });
  } finally {
    if (wanted()) set({ showing: false });
  }
}

/** Runs an incident's solution, then advances time until its checks have held long enough. */
export async function giveUp(): Promise<void> {
  const mine = turn;
  const wanted = (): boolean => turn === mine;
  stopHurry();
  await showMe();
  if (!wanted()) return;
  set({ showing: true });
  try {
    await passTime(PATIENCE, () => road?.watch?.isSolved ?? true, wanted);
    if (wanted()) await send({ t: "play" });
  } finally {
    if (wanted()) set({ showing: false });
  }
}

/** User actions since the step began, excluding its setup. */
export const deedsNow = (): readonly MarkView[] => road?.watch?.deeds ?? [];

/** Returns to the learner's attempt from before "Show me". */
export async function takeUp(): Promise<void> {
  const { aside } = get();
  if (aside === null) return;
  set({ aside: null });
  await switchTo(aside);
  set({ phase: "work", verdicts: [] });
}

/** Wall time that a fast-forward takes, slow enough to follow. */
const HURRY_S = 8;

/** End time of the step's wait. Undefined if it has none or a fast-forward is already running. */
function waitsUntil(): number | undefined {
  const wait = stepNow(get())?.wait;
  if (wait === undefined || get().hurry !== null) return undefined;
  const { time } = useCluster.getState().clock;
  return (wait.isMost ? time : (road?.watch?.since ?? time)) + wait.seconds * SECOND;
}

/** Fast-forwards through the step's wait. */
export async function letPass(): Promise<void> {
  const { clock } = useCluster.getState();
  const until = waitsUntil();
  if (until === undefined) return;
  const speed = Math.max(5, Math.ceil((until - clock.time) / SECOND / HURRY_S));
  set({ hurry: { from: clock.time, until, before: clock.pace } });
  await send({ t: "pace", pace: { mode: "speed", speed } });
  await send({ t: "play" });
}

/** Restores the previous pace. */
function stopHurry(): void {
  const { hurry } = get();
  if (hurry === null) return;
  set({ hurry: null });
  attempt("", send({ t: "pace", pace: hurry.before }));
}

/** Ends the fast-forward and pauses, so that the user can inspect the cluster. */
export function holdHurry(): void {
  stopHurry();
  attempt("", send({ t: "pause" }));
}

/** The next lesson in the selected course. */
export function lessonAfter(): Shelved | undefined {
  const { playing, course } = get();
  if (playing === null) return undefined;
  const others = lessonsOf(course);
  const at = others.findIndex(({ id }) => id === playing.id);
  return at < 0 ? undefined : others[at + 1];
}

/** Advances to the task, the next step or the next lesson. */
async function goOn(): Promise<void> {
  const { phase, step, playing } = get();
  const next = lessonAfter();
  if (phase === "predict") predict(null);
  else if (step + 1 < (playing?.lesson.steps.length ?? 0)) await toStep(step + 1);
  else if (next !== undefined) await openLesson(next);
}

/** True while a caption or a past instant is shown. A click then goes to the next caption. */
const isTold = ({ clock, looking }: ReturnType<typeof useCluster.getState>): boolean =>
  looking !== null || (clock.playing && clock.speed === 0);

/** A click this soon after the explanation appears was aimed at the previous caption. */
const TOO_SOON = 1000;
/** Wall time at which the explanation appeared. */
let toldAt = -Infinity;

/**
 * Handles a presentation clicker's "next" key.
 * @returns false if the key should advance the caption instead
 */
function click(): boolean {
  const { playing, phase, acted, ready, showing } = get();
  if (playing === null || !useUi.getState().learning || isTold(useCluster.getState())) return false;
  if (phase === "why" && performance.now() - toldAt < TOO_SOON) return true;
  if (phase !== "work") attempt("", goOn());
  else if (!ready || showing) return false;
  else if (!acted && stepNow(get())?.moves.length !== 0) attempt("", showMe());
  else if (isQuiet() && (waitsUntil() ?? 0) > useCluster.getState().clock.time) attempt("", letPass());
  else return false;
  return true;
}

takeLessonDeeds({
  click,
  close: closeLessons,
  "next-step": () => attempt("", goOn()),
  "show-me": () => attempt("", showMe()),
});

const isSame = (a: readonly Verdict[], b: readonly Verdict[]): boolean =>
  a.length === b.length && a.every((one, i) => shallow(one, b[i]));

/** Built-in hints for mistakes reveal the solution, so incidents show only their author's hints. */
const tellable = (slip: LearnerMistake | undefined, { lesson }: Shelved): LearnerMistake | null =>
  slip && (lesson.kind !== "incident" || slip.key === "foreseen") ? slip : null;

function look(scene: LiveScene): void {
  if (road === undefined) return;
  road.look(scene);
  const { ready, phase, playing, step, hurry, ...before } = get();
  const { watch, isAstray: astray } = road;
  if (!ready || playing === null || watch === undefined) return;
  if (!astray) played = { id: playing.id, session: useCluster.getState().session };
  if (astray !== before.astray) set({ astray });
  if (hurry !== null && scene.time >= hurry.until) stopHurry();
  if (phase !== "work") return;
  const { verdicts } = watch;
  const acted = watch.since !== undefined;
  // Undoing the action reopens the step.
  if (astray || (before.acted && !acted)) stopTelling();
  // Once solved, the step stays solved whatever happens next.
  if (astray || untilTold !== undefined) return;
  if (acted !== before.acted || !isSame(verdicts, before.verdicts)) set({ verdicts, acted });
  const slip = watch.isSolved || before.showing ? null : tellable(watch.slip(scene), playing);
  if (JSON.stringify(slip) !== JSON.stringify(before.slip)) set({ slip });
  if (!watch.isSolved) return;
  stopHurry();
  untilTold = afterStory(() => {
    stopTelling();
    toldAt = performance.now();
    set({ phase: "why" });
  });
  if (step < playing.lesson.steps.length - 1) return;
  noteDone(playing.id);
  notePlace(null);
}

witness(look);
// Re-check when the actions change: they arrive after their frame, and a paused cluster sends no frame after an
// undo.
useCluster.subscribe(({ clock: { marks } }, before) => {
  const now = marks === before.clock.marks ? undefined : recorded();
  if (now !== undefined) look(now.head.scene);
});
