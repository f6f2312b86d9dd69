/**
 * Plays a lesson on the stage: sets the cluster up, waits for the answer, watches what the learner does, and says what
 * is still missing. All that it does to the cluster, a user could do.
 */
import { shallow } from "zustand/shallow";
import { withNames, type Sight, type Verdict } from "../../lessons/judge/judge";
import type { Slip } from "../../lessons/judge/slips";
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
/** The lesson that was last on the stage, until the lessons are closed. */
let played: { readonly id: string; readonly session: number } | undefined;
/** Another step may have begun while one was on its way. */
let turn = 0;
/** The way to the step; whoever asks for something before it is there gets it then. */
let arriving: Promise<void> = Promise.resolve();

/** The step is solved, and what came of it is told: ends the wait for that. */
let untilTold: (() => void) | undefined;

function stopTelling(): void {
  untilTold?.();
  untilTold = undefined;
}

/** No other page has the same, and none that was open before. */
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

/** As `openLesson`; but where this page was loaded again, the step goes on as it was left. */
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
    // Another build lives it otherwise.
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

/** Its author has changed the lesson that is played: it goes on at the same step. */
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

/** @returns a function that ends it */
export const rememberWay = (): (() => void) => noteLeaving(() => road?.milestones ?? []);

/** What conditions are asked of right now: that of the step which is played. */
export const sightNow = (): Sight | undefined => road?.watch?.sight(sceneNow());

function rememberPlace(): void {
  const { playing, step } = get();
  if (playing === null) return;
  const { id, lesson, source } = playing;
  notePlace({ id, title: lesson.title, step, ...(source === undefined ? {} : { source }) });
}

/** Was the cluster shown as a list when the step began? Who begins it again sees it as then. */
let wasList = false;

/** Any step, from wherever one is. What the steps between need is done on the way. */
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

/** Opens what the step is about. Where something is yet to be done, no earlier round gives it away. */
function showPicture(isAtBeginning: boolean): void {
  const step = stepNow(get());
  if (step === undefined) return;
  const { inside, moves } = step;
  const since = isAtBeginning && moves.length > 0 ? sceneNow().time : undefined;
  showViewOf(step);
  if (inside) lookInside({ ...inside, host: inside.host && withNames(inside.host, get().names), since });
}

/** Time goes on, unless something is to be seen first. */
async function beginWork(): Promise<void> {
  if (!showBroken()) await send({ t: "play" });
}

/** The run waited for this. */
export function predict(answer: number | null): void {
  set({ answer, phase: "work" });
  if (get().ready) attempt("", beginWork());
}

/** The lesson has something to show there. */
const clearStage = (): void => useUi.setState({ wondering: false });

/** Back to a stage on which time passes. */
export async function resumeWork(): Promise<void> {
  clearStage();
  await send({ t: "play" });
}

/**
 * Does what has to be done, as a user would, from where the step began; it can be undone like everything. What the
 * learner did until then is a future of its own, to which one can go back.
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

/** Shows how an incident is ended, and lets the time pass in which its checks must hold. */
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

/** What was done since the step began, without its setup. */
export const deedsNow = (): readonly MarkView[] => road?.watch?.deeds ?? [];

/** Back to what the learner did before it was shown. */
export async function takeUp(): Promise<void> {
  const { aside } = get();
  if (aside === null) return;
  set({ aside: null });
  await switchTo(aside);
  set({ phase: "work", verdicts: [] });
}

/** Wall seconds that a long time takes when it hurries: so it can be watched. */
const HURRY_S = 8;

/** When the time is over that the step wants to pass; undefined: it wants none, or time hurries there. */
function waitsUntil(): number | undefined {
  const wait = stepNow(get())?.wait;
  if (wait === undefined || get().hurry !== null) return undefined;
  const { time } = useCluster.getState().clock;
  return (wait.isMost ? time : (road?.watch?.since ?? time)) + wait.seconds * SECOND;
}

/** Lets the time pass that the step wants to pass. */
export async function letPass(): Promise<void> {
  const { clock } = useCluster.getState();
  const until = waitsUntil();
  if (until === undefined) return;
  const speed = Math.max(5, Math.ceil((until - clock.time) / SECOND / HURRY_S));
  set({ hurry: { from: clock.time, until, before: clock.pace } });
  await send({ t: "pace", pace: { mode: "speed", speed } });
  await send({ t: "play" });
}

/** Time goes as before. */
function stopHurry(): void {
  const { hurry } = get();
  if (hurry === null) return;
  set({ hurry: null });
  attempt("", send({ t: "pace", pace: hurry.before }));
}

/** Whoever stops it wants to look. */
export function holdHurry(): void {
  stopHurry();
  attempt("", send({ t: "pause" }));
}

/** The lesson after this one, in the course that was chosen, or else its own. */
export function lessonAfter(): Shelved | undefined {
  const { playing, course } = get();
  if (playing === null) return undefined;
  const others = lessonsOf(course);
  const at = others.findIndex(({ id }) => id === playing.id);
  return at < 0 ? undefined : others[at + 1];
}

/** What comes next, as somebody wants it who only goes on: the work, the next step, the next lesson. */
async function goOn(): Promise<void> {
  const { phase, step, playing } = get();
  const next = lessonAfter();
  if (phase === "predict") predict(null);
  else if (step + 1 < (playing?.lesson.steps.length ?? 0)) await toStep(step + 1);
  else if (next !== undefined) await openLesson(next);
}

/** Is something told at this moment, or an earlier instant looked at? Then the next sentence comes first. */
const isTold = ({ clock, looking }: ReturnType<typeof useCluster.getState>): boolean =>
  looking !== null || (clock.playing && clock.speed === 0);

/** Whoever clicks so soon after "Why" has come meant the sentence before it, in milliseconds. */
const TOO_SOON = 1000;
/** When it came. */
let toldAt = -Infinity;

/** The next thing for somebody who has one key. @returns false when that is the next sentence */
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

/** The page's own answers to mistakes name the solution. An incident has only those of its author. */
const tellable = (slip: Slip | undefined, { lesson }: Shelved): Slip | null =>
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
  // Whoever took the deed back has the step before them again.
  if (astray || (before.acted && !acted)) stopTelling();
  // What comes after it is solved takes nothing from that.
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
// What was done is known after its instant was seen; and a cluster that waits shows no other once that is undone.
useCluster.subscribe(({ clock: { marks } }, before) => {
  const now = marks === before.clock.marks ? undefined : recorded();
  if (now !== undefined) look(now.head.scene);
});
