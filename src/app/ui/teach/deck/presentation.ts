/** Shows a deck's moments in place of the user's session, and returns to that session afterwards. */
import { create } from "zustand";
import { DEFAULT_VIEW } from "../../../../shared/contracts/views";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { deckMessages } from "../../../i18n/deck";
import { attempt, failureText, toastError } from "../../core/actions/requests";
import { excludeFromAutosave } from "../../core/persistence/autosave";
import { confirmSharingWithClass } from "../../core/persistence/sensitive-content";
import { publishLessonContent, useBoard } from "../../core/session/board";
import { currentScene, useCluster } from "../../core/scene/cluster-store";
import {
  currentView,
  openMoment,
  prepareMoment,
  retainPrepared,
  showMomentView,
} from "../../core/session/moment";
import { showMomentStep, slideOf, stepsOfMoment, type SlideStep } from "../../core/playback/moment-steps";
import {
  closeLayer,
  isLayerOpen,
  openLayer,
  showDiagram,
  useNavigation,
} from "../../core/navigation/navigation";
import { lessonFromUrl, requestLesson } from "../../core/navigation/lesson-request";
import { sessionSource, startSession } from "../../core/session/session-startup";
import { slideClosed, slideShown, useSlide } from "../../core/session/slide";
import { coverStageDuring } from "../../core/session/startup-progress";
import { createTaskQueue } from "../../core/scheduling/task-queue";
import {
  forgetResumable,
  stopPresenting,
  toast,
  togglePresenting,
  useUi,
} from "../../core/settings/ui-store";
import { sendToWorker } from "../../core/session/worker-connection";
import { beginDetour } from "../../core/playback/detour";
import { pause } from "../../core/playback/controls";
import { returnToPresent } from "../../core/playback/time-navigation";
import { addTrack, emptyTrack, keptPresses, type Track } from "../../core/playback/tracks";
import { deckPresented, loadDeck, useDeck } from "./deck-store";
import { engineOf } from "./deck-file";
import type { DeckMoment } from "./edits";
import { outlineOf } from "./outline";
import { placeIn, rememberPlace, type Place } from "./places";

interface Presentation {
  /** The moment on the stage, as it was when it opened; null while the user's session is shown. */
  readonly shown: DeckMoment | null;
  /** The deck of that moment, which need not be the one that the panel lists. */
  readonly moments: readonly DeckMoment[];
  /** The next moment has been replayed in the background. */
  readonly isNextReady: boolean;
  /** This module is replacing the session. */
  readonly isSwitching: boolean;
}

export const usePresentation = create<Presentation>()(() => ({
  shown: null,
  moments: [],
  isNextReady: false,
  isSwitching: false,
}));

/** Leaves CPU time for the first frames of the moment that has just opened. */
const PREPARE_DELAY_MS = 300;

/** The step on the stage, and the page's state just after it was shown. */
interface ShownStep {
  readonly steps: readonly SlideStep[];
  readonly step: number;
  readonly history: string;
  readonly time: number;
  readonly walk: string;
}

let current: ShownStep | undefined;
let restoreSession: (() => Promise<void>) | undefined;
let removeTracks: readonly (() => void)[] = [];
let prepareTimer: ReturnType<typeof setTimeout> | undefined;
let pendingTasks = 0;
/** Lets a burst of presses pass a moment that has played before, without replaying it. */
const stepCounts = new WeakMap<DeckMoment, number>();

const queue = createTaskQueue();

/** Runs one task at a time. Presses are kept meanwhile, and applied after the last task. */
function enqueue(task: () => Promise<void>): Promise<void> {
  pendingTasks++;
  syncTracks();
  return queue(task).finally(() => {
    pendingTasks--;
    if (pendingTasks === 0 && keptPresses.length > 0) void enqueue(applyPresses);
    syncTracks();
  });
}

function syncTracks(): void {
  const isActive = pendingTasks > 0 || current !== undefined;
  if (isActive === removeTracks.length > 0) return;
  for (const remove of removeTracks) remove();
  removeTracks = isActive ? [addTrack("slide", slideTrack), addTrack("deck", deckTrack)] : [];
}

const isSwitching = (): boolean => usePresentation.getState().isSwitching;

async function switchSession(work: () => Promise<void>): Promise<void> {
  usePresentation.setState({ isSwitching: true });
  await work().finally(() => usePresentation.setState({ isSwitching: false }));
}

/** Ends the wait for a moment that is still being prepared, and drops the presses behind it. */
function cancelSwitch(): void {
  keptPresses.length = 0;
  if (isSwitching()) retainPrepared([]);
}

/** A text that changes when the user acts or undoes. */
function historyState(): string {
  const { clock, epoch, rewinding } = useCluster.getState();
  return [clock.marks.length, epoch, rewinding].join();
}

/** A text that changes with the displayed stop, station or row. */
function walkState(): string {
  const { tour, inside, diagram } = currentView();
  return JSON.stringify([tour, inside?.path, inside?.station, diagram.row]);
}

function displayedTime(): number {
  const { looking, clock } = useCluster.getState();
  return (looking ?? clock).time;
}

const hasActed = (): boolean => current?.history !== historyState();

const presented = (): readonly DeckMoment[] => usePresentation.getState().moments;

/** The index of the moment on the stage; -1 if it is not among `moments`. */
const shownIndex = (moments = presented()): number =>
  moments.findIndex(({ id }) => id === usePresentation.getState().shown?.id);

/** Adopts edits of the presented deck. If the shown moment is gone, the last version that had it remains. */
function followDeck(): void {
  const { own, opened } = useDeck.getState();
  const moments = [own, opened?.moments ?? []].find((deck) => shownIndex(deck) >= 0);
  if (moments) {
    usePresentation.setState({ moments });
    deckPresented(moments === opened?.moments ? opened : { name: "", moments });
  }
  const { shown } = usePresentation.getState();
  const edited = presented()[shownIndex()];
  if (current && edited && edited.session === shown?.session && edited.time === shown.time && !hasActed()) {
    const steps = stepsOfMoment(edited);
    current = { ...current, steps, step: Math.min(current.step, steps.length - 1) };
  }
  publishSlide();
  publishNotes();
  prepareNeighbors();
}

const position = (): { index: number; count: number } => ({ index: shownIndex(), count: presented().length });

/** Keeps the slide true after an edit, or when the teacher departs from its step. */
function publishSlide(): void {
  const { shown } = usePresentation.getState();
  if (!current || !shown || isSwitching()) return;
  const { title } = presented()[shownIndex()] ?? shown;
  // A tour sets the time of each stop itself.
  const isInterrupted = hasActed() || (displayedTime() !== current.time && !isLayerOpen("tour"));
  const slide = {
    ...slideOf({ ...shown, title }, current.steps, current.step, position()),
    ...(isInterrupted && { isInterrupted, isRecorded: false, elapsed: 0 }),
    ...((isInterrupted || walkState() !== current.walk) && { caption: null, question: null }),
  };
  if (!deepEqual(slide, useSlide.getState().slide)) slideShown(slide);
}

function publishNotes(): void {
  if (isLayerOpen("lesson")) return;
  const index = shownIndex();
  const [moment, next] = index < 0 ? [] : presented().slice(index);
  const words = deckMessages();
  const heading = moment && `${words.position(index + 1, presented().length)}: ${moment.title}`;
  const parts = [heading, moment?.notes, next && words.upNext(next.title)];
  const speakerNotes = parts.filter(Boolean).join("\n\n");
  publishLessonContent({ ...useBoard.getState(), speakerNotes });
}

/** The moments that a press may need, the likeliest first. After an action, the shown one must open again. */
function neighbors(): readonly DeckMoment[] {
  if (!current) return [];
  const { step, steps } = current;
  const changed = [step < steps.length - 1 ? 0 : 1, step > 0 ? 0 : -1];
  return (hasActed() ? changed : [1, -1]).flatMap((by) => presented()[shownIndex() + by] ?? []);
}

/** Prepares one moment at a time, so that the next one is ready as early as possible. */
function prepareNeighbors(): void {
  const prepare = async (): Promise<void> => {
    // Discarding a moment could cancel the switch, which calls this again when it ends.
    const isStale = (): boolean => isSwitching() || prepareTimer !== timer;
    if (isStale()) return;
    const [moments, next] = [neighbors(), presented()[shownIndex() + 1]];
    retainPrepared(current && next ? [...moments, next] : moments);
    for (const moment of moments) {
      const isReady = await prepareMoment(moment);
      if (isStale()) return;
      if (moment === next) usePresentation.setState({ isNextReady: isReady });
    }
  };
  clearTimeout(prepareTimer);
  const timer = (prepareTimer = setTimeout(() => void prepare(), PREPARE_DELAY_MS));
}

function markShown(shown: DeckMoment | null): void {
  current = undefined;
  usePresentation.setState({ shown, isNextReady: false });
  if (shown) openLayer({ name: "moment" });
  else closeLayer("moment");
  followDeck();
}

async function suspend(): Promise<() => Promise<void>> {
  const { config } = sessionSource();
  const shown = { view: currentView(), time: useCluster.getState().looking?.time ?? Infinity };
  // A page that opens with a deck has no session yet.
  if (!currentScene()) return () => startSession(config).then(() => showDiagram(DEFAULT_VIEW.view));
  const lesson = lessonFromUrl();
  return beginDetour(() => (lesson ? requestLesson(lesson) : showMomentView(shown)));
}

/** Checkpoints end at a moment's last action, so they miss a difference that arises later. */
async function warnIfDifferent({ outline, session, title, plays }: DeckMoment, shown: string): Promise<void> {
  const beats = new Set(current?.steps.flatMap(({ beat }) => beat ?? []));
  const lacksBeats = beats.size < (plays?.steps?.filter(({ beat }) => beat !== undefined).length ?? 0);
  if (!lacksBeats && (outline === "" || outline === shown)) return;
  const { engine } = await sendToWorker({ t: "stand" });
  if (engineOf(session) !== engine) toast("info", deckMessages().differs(title), deckMessages().differsHint);
}

function draw(moment: DeckMoment, steps: readonly SlideStep[], step: number): void {
  // The changes that follow are not the teacher's.
  current = undefined;
  showMomentStep(moment, steps, step, position());
  current = { steps, step, history: historyState(), time: displayedTime(), walk: walkState() };
  publishSlide();
}

/** Consumes the kept presses until one leaves the moment. @returns the step that they reach */
function takePresses(from: number, stepCount: number): number {
  let step = Math.min(from, stepCount - 1);
  for (let by = keptPresses[0]; by && step + by >= 0 && step + by < stepCount; by = keptPresses[0]) {
    step += by;
    keptPresses.shift();
  }
  return step;
}

/** Opens a moment at a step, or at its last one. The stage keeps its picture until then. */
async function show(moment: DeckMoment, step = 0, onOpened?: () => void): Promise<void> {
  confirmSharingWithClass(moment.session);
  await switchSession(async () => {
    // Before the first moment, there is no bar to show the progress.
    restoreSession = await (current ? open(moment) : coverStageDuring(open(moment)));
    onOpened?.();
    closeLayer("lesson", "controller");
    // Those components unmount in a microtask, and may change the view as they do.
    await Promise.resolve();
    // Experiments during a talk must not evict the user's own sessions from the browser's storage.
    excludeFromAutosave();
    markShown(moment);
    const steps = stepsOfMoment(moment);
    stepCounts.set(moment, steps.length);
    draw(moment, steps, takePresses(step, steps.length));
  }).finally(prepareNeighbors);
  const outline = outlineOf(currentScene());
  await pause({ untilAction: true });
  await warnIfDifferent(moment, outline);
}

/** @returns a function that reopens the user's session */
async function open(moment: DeckMoment): Promise<typeof restoreSession> {
  const index = presented().indexOf(moment);
  retainPrepared(index < 0 ? [moment] : presented().slice(Math.max(0, index - 1), index + 2));
  void prepareMoment(moment);
  let restore = restoreSession;
  // The user may still act while the moment is prepared.
  await openMoment(moment, async () => (restore ??= await suspend()));
  return restore;
}

/** Shows a step of the moment on the stage, and discards what the teacher has done there. */
async function showStep(step: number): Promise<void> {
  const { shown } = usePresentation.getState();
  if (!shown || !current) return;
  const hasRun = !shown.plays && displayedTime() !== current.time;
  if (hasActed() || hasRun) await show(presented()[shownIndex()] ?? shown, step);
  else draw(shown, current.steps, step);
}

/** Shows a moment of the listed deck. Rejects without changing anything if it cannot be opened. */
export const showMomentAt = (index: number): Promise<void> =>
  enqueue(() => showListed(() => ({ index, step: 0 })));

async function showListed(
  choose: (moments: readonly DeckMoment[]) => Place,
  onOpened?: () => void,
): Promise<void> {
  const moments = useDeck.getState().opened?.moments ?? (await loadDeck());
  const { index, step } = choose(moments);
  const moment = moments[index];
  if (!moment) throw new Error(deckMessages().errors.noSuchMoment(String(index), moments.length));
  await show(moment, step, onOpened);
}

const knownStepCount = (moment: DeckMoment | undefined): number | undefined =>
  moment && (moment.plays ? stepCounts.get(moment) : stepsOfMoment(moment).length);

/** Consumes the kept presses, up to a moment whose steps are unknown until it is open. */
function takeTarget(from: ShownStep): { index: number; step: number } {
  let [index, step] = [shownIndex(), from.step];
  for (let count: number | undefined = from.steps.length; count; count = knownStepCount(presented()[index])) {
    step = takePresses(step, count);
    const by = keptPresses.shift();
    if (!by) break;
    if (presented()[index + by]) [index, step] = [index + by, by > 0 ? 0 : Infinity];
    else if (by > 0) toast("info", deckMessages().end, "");
  }
  return { index, step };
}

/** Shows the step that the kept presses lead to. A moment that cannot be opened is reported and skipped. */
async function applyPresses(): Promise<void> {
  if (!current) return cancelSwitch();
  let { index, step } = takeTarget(current);
  const by = Math.sign(index - shownIndex());
  if (by === 0 && step === current.step) return;
  for (let moment = presented()[index]; moment; moment = by === 0 ? undefined : presented()[index]) {
    try {
      await (by === 0 ? showStep(step) : show(moment, step));
      break;
    } catch (error) {
      // The user cancelled the replay.
      if (failureText(error) === undefined) return cancelSwitch();
      toastError(deckMessages().notShown(moment.title), error);
      [index, step] = [index + by, by > 0 ? 0 : Infinity];
    }
  }
  // Presses that arrived during the drawing are then applied together.
  await new Promise((resolve) => setTimeout(resolve));
}

const showPresented = (indexOf: () => number): Promise<void> =>
  enqueue(async () => {
    const moment = current && presented()[indexOf()];
    if (moment)
      await show(moment).catch((error: unknown) => toastError(deckMessages().notShown(moment.title), error));
  });

/** Opens the next or previous moment, whatever steps remain in this one. */
export const goBy = (by: 1 | -1): Promise<void> => showPresented(() => shownIndex() + by);

function press(by: 1 | -1): true {
  keptPresses.push(by);
  if (pendingTasks === 0) void enqueue(applyPresses);
  return true;
}

/** The steps of the shown moment if it has several, or else the deck's moments. */
function deckTrack(): Track | undefined {
  if (!current) return undefined;
  const { steps, step } = current;
  const isChanged = hasActed() || currentView().diagram.view !== steps[step]?.view.diagram.view;
  // While editing, a key must not discard changes that are meant for Replace.
  if (isChanged && !useUi.getState().present) return undefined;
  const presses = { takesAllPresses: true, onEnd: press };
  if (steps.length > 1) return { ...presses, steps, index: step, show: (at) => enqueue(() => showStep(at)) };
  return {
    ...presses,
    steps: presented().map(({ title, time }) => ({
      caption: { subject: "", sentence: title, more: "" },
      at: time,
    })),
    index: shownIndex(),
    show: (index) => index !== shownIndex() && showPresented(() => index),
  };
}

/** Takes the presses from the views that a step has opened. One that the teacher opens keeps its own steps. */
function slideTrack(): Track | undefined {
  const { plays, question } = usePresentation.getState().shown ?? {};
  const view = current?.steps[current.step]?.view;
  const isTeachers = (["tour", "inside"] as const).some((name) => isLayerOpen(name) && !view?.[name]);
  const track = (plays ?? question) && !isTeachers ? deckTrack() : undefined;
  return track ?? (pendingTasks > 0 ? emptyTrack(press) : undefined);
}

/** Discards what was done since the moment opened. */
export function resetMoment(): Promise<void> {
  cancelSwitch();
  return enqueue(async () => {
    const moment = presented()[shownIndex()] ?? usePresentation.getState().shown;
    if (moment) await show(moment);
  });
}

/**
 * Enters presenter mode. Leaving that mode leaves the deck.
 * @param index the nearest moment is shown; by default the one on the stage, or else the step where the deck was left
 */
export function presentDeck(index?: number): Promise<void> {
  const nearest = (moments: readonly DeckMoment[]): Place =>
    index === undefined && shownIndex(moments) < 0
      ? placeIn(moments)
      : { index: Math.max(0, Math.min(index ?? shownIndex(moments), moments.length - 1)), step: 0 };
  const enter = (): void => {
    closeLayer("deck", "dock");
    if (!useUi.getState().present) togglePresenting();
  };
  return enqueue(() => showListed(nearest, enter));
}

/** Shows the deck that was presented last, whichever the panel lists, with the edits made since. */
async function resumeDeck(): Promise<void> {
  const { own, opened } = useDeck.getState();
  const { index, step } = placeIn(presented());
  const id = presented()[index]?.id;
  const moment = [...own, ...(opened?.moments ?? []), ...presented()].find((other) => other.id === id);
  if (moment && useUi.getState().present) await show(moment, step, () => closeLayer("deck", "dock"));
}

function rememberShownStep(): void {
  if (current) rememberPlace(presented(), { index: shownIndex(), step: current.step });
}

function forget(): void {
  if (useUi.getState().present) rememberShownStep();
  restoreSession = undefined;
  slideClosed();
  markShown(null);
  syncTracks();
}

/** Returns to the session that the first moment replaced. */
export const leaveDeck = (): Promise<void> => leave(stopPresenting);

function leave(onLeft?: () => void): Promise<void> {
  cancelSwitch();
  return enqueue(async () => {
    if (!restoreSession) return;
    await switchSession(restoreSession);
    forget();
    onLeft?.();
  });
}

useUi.subscribe(({ present, resumable }, before) => {
  if (before.present && !present) {
    rememberShownStep();
    attempt(deckMessages().leave, leave());
  } else if (!before.present && present && resumable === "deck")
    attempt(deckMessages().present, enqueue(resumeDeck));
});

// A lesson, a file or a new cluster ends the presentation. The user's session remains among the saved ones.
useCluster.subscribe(({ session, epoch, clock, folded }, before) => {
  if (session !== before.session && !isSwitching() && restoreSession) {
    forget();
    forgetResumable();
  }
  publishSlide();
  if (!current || isSwitching()) return;
  // A branch inherits the recorded caption, which would replace the step's until the action has its own.
  if (
    epoch !== before.epoch &&
    usePresentation.getState().shown?.plays &&
    folded?.scene.time === current.time
  )
    folded.scene.beat = current.steps[current.step]?.beat ?? null;
  const hasNewAction = clock.marks.length > before.clock.marks.length;
  // A real client acts on the cluster's present, whichever step is shown.
  if (hasNewAction) returnToPresent();
  if (hasNewAction || epoch !== before.epoch) prepareNeighbors();
});

useNavigation.subscribe(publishSlide);

useDeck.subscribe(() => restoreSession && followDeck());
