/** Shows a deck's moments as a detour of the stage, and takes the presses. */
import { deepEqual } from "../../../../shared/data/deep-equal";
import { deckMessages } from "../../../i18n/deck";
import { SeekCancelledError } from "../../../worker/client/client";
import { attempt, failureText, toastError } from "../../core/actions/requests";
import { useBoard } from "../../core/session/board";
import { currentScene, useCluster } from "../../core/scene/cluster-store";
import { openMoment } from "../../core/session/moment";
import { currentView } from "../../core/session/moment-view";
import { stepsOfMoment } from "../../core/slides/moment-steps";
import { closeLayer, isLayerOpen, openLayer, select, useNavigation } from "../../core/navigation/navigation";
import type { Activity } from "../../core/session/activities";
import { leaveStage, useStage } from "../../core/session/stage";
import { hasActivity } from "../../core/session/stage-reducer";
import { slideClosed } from "../../core/session/slide";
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
import { pause } from "../../core/playback/controls";
import { returnToPresent, setUndoHandler } from "../../core/playback/time-navigation";
import { addTrack, emptyTrack, type Track } from "../../core/playback/tracks";
import { listDeck, listedDeck, listUsersDeck, useDeckList, type Deck, type DeckSlide } from "./deck-list";
import { loadDeck } from "./deck-store";
import { engineOf } from "./json-deck";
import type { DeckMoment } from "./kept-slide";
import { outlineOf } from "./outline";
import { indexAfter, indexOf, openingStep, placeIn, targetOf, type Place } from "./presentation-reducer";
import { dispatch, slideAt, usePresentation } from "./presentation-store";
import { recordAhead, stopRecordingAhead } from "./record-ahead";
import { isRecorded, knownMoment, loadRecorded } from "./slide-moments";
import {
  adoptEdits,
  closeSlideTerminal,
  drawStep,
  endsWithOnlyChange,
  forgetStep,
  hasActed,
  hideLaterSteps,
  needsReopening,
  publishNotes,
  publishSlide,
  shownSteps,
} from "./shown-step";
import { isUntouched, needsPlaceholder, openPlaceholder, textStepCount } from "./text-placeholder";
import { holdKeysDuring, releaseKeys } from "../../core/actions/held-keys";
import { trackWork } from "../../core/scheduling/pending-work";

const { getState: get } = usePresentation;

let removeTracks: readonly (() => void)[] = [];
let pendingTasks = 0;
/** **Exit** ends projector mode itself, which must not also end a deck that was requested meanwhile. */
let isExiting = false;
/** Lets a burst of presses pass a moment that has played before, without replaying it. */
const stepCounts = new WeakMap<DeckSlide, number>();
/** Cancels the recording of the slide that is being opened, or that a placeholder waits for. */
let opening: AbortController | undefined;
/** Settles when the slide has replaced its placeholder. */
let completion: Promise<void> | undefined;

const queue = createTaskQueue();

/** Runs one task at a time. Presses wait meanwhile, and are applied after the last task. */
function enqueue(task: () => Promise<void>): Promise<void> {
  pendingTasks++;
  syncTracks();
  return trackWork(queue(task)).finally(() => {
    pendingTasks--;
    if (pendingTasks === 0 && get().presses.length > 0) void enqueue(applyPresses);
    syncTracks();
  });
}

function syncTracks(): void {
  const isActive = pendingTasks > 0 || get().shown !== null;
  if (isActive === removeTracks.length > 0) return;
  for (const remove of removeTracks) remove();
  removeTracks = isActive ? [addTrack("slide", slideTrack), addTrack("deck", deckTrack)] : [];
}

function switchSession<T>(work: () => Promise<T>): Promise<T> {
  dispatch({ type: "switch-began" });
  return work().finally(() => dispatch({ type: "switch-ended" }));
}

/** Ends the wait for a moment that is still being recorded, and drops the presses behind it. */
function cancelSwitch(): void {
  dispatch({ type: "presses-taken", count: Infinity });
  opening?.abort();
}

/** An edit of moves is replayed once the typing pauses. */
const REPLAY_DELAY_MS = 400;
let replayTimer: ReturnType<typeof setTimeout> | undefined;

/** Adopts the deck list's version of the presented deck. */
function followDeckList(): void {
  const deck = useDeckList.getState().decks[get().deck.id];
  if (deck && deck !== get().deck) {
    dispatch({ type: "deck-edited", deck });
    adoptDeck();
  }
}

function adoptDeck(): void {
  clearTimeout(replayTimer);
  if (!get().shown || get().isSwitching) return;
  if (adoptEdits()) return recordAhead();
  const { id } = get().shown ?? {};
  const replay = async (): Promise<void> => {
    if (get().shown?.id === id) await show(get().deck, { index: indexOf(get()), step: get().step });
  };
  replayTimer = setTimeout(
    () => attempt(deckMessages().notShown(get().shown?.title ?? ""), enqueue(replay)),
    REPLAY_DELAY_MS,
  );
}

const DECK: Activity = {
  kind: "deck",
  onExit(cause) {
    forget();
    if (isExiting) stopPresenting();
    isExiting = false;
    if (cause === "left") return;
    cancelSwitch();
    forgetResumable();
  },
  capture() {
    const { deck, shown, step } = get();
    const place = shown ? { index: indexOf(get()), step } : placeIn(get(), deck);
    const resume = async (): Promise<void> => {
      listDeck(deck.id);
      try {
        await show(deck, place);
      } finally {
        // Without a slide, there would be no bar that leads back.
        if (!get().shown && hasStage()) await leaveStage("deck");
      }
    };
    return () => attempt(deckMessages().present, enqueue(resume));
  },
};

const hasStage = (): boolean => useStage.getState().active === DECK;

/** Checkpoints end at a moment's last action, so they miss a difference that arises later. */
async function warnIfDifferent({ outline, session, title, plays }: DeckMoment, shown: string): Promise<void> {
  const beats = new Set(shownSteps().flatMap(({ beat }) => beat ?? []));
  const lacksBeats = beats.size < (plays?.steps?.filter(({ beat }) => beat !== undefined).length ?? 0);
  if (!lacksBeats && (outline === "" || outline === shown)) return;
  const { engine } = await sendToWorker({ t: "stand" });
  if (engineOf(session) !== engine) toast("info", deckMessages().differs(title), deckMessages().differsHint);
}

/** Opens a slide at the nearest step. The stage keeps its picture until then. */
async function show(deck: Deck, place: Place, onOpened?: () => void, changed?: DeckMoment): Promise<void> {
  const { slides } = deck;
  const slide = slides[place.index];
  if (!slide) throw new Error(deckMessages().errors.noSuchMoment(String(place.index), slides.length));
  const moment = await switchSession(async () => {
    const loading = changed ? open(changed) : openSlide(deck, slide, place.step);
    // Before the first moment, there is no bar to show the progress.
    const opened = await (get().shown ? loading : coverStageDuring(loading));
    if (!hasStage()) throw new SeekCancelledError("another cluster has replaced the slide");
    onOpened?.();
    closeLayer("replay");
    const steps = stepsOfMoment(opened);
    if (!changed && !opened.isPlaceholder) stepCounts.set(slide, steps.length);
    const questionAt = steps.findIndex(({ question }) => question?.state === "asked");
    const available = Math.min(
      steps.length,
      opened.isPlaceholder ? textStepCount(slide.presented) : Infinity,
    );
    const { step, count } = openingStep(get().presses, place.step, available, questionAt);
    forgetStep();
    dispatch({ type: "presses-taken", count });
    dispatch({ type: "slide-opened", deck, moment: opened, step });
    openLayer({ name: "moment" });
    drawStep(steps, step);
    return opened;
  }).finally(recordAhead);
  completion = moment.isPlaceholder ? replacePlaceholder(deck, slide, moment) : undefined;
  followDeckList();
  const outline = outlineOf(currentScene());
  await pause({ untilAction: true });
  await warnIfDifferent(moment, outline);
}

/** Starts over if the slide's moves are edited meanwhile, since a mistyped wait could run for minutes. */
async function loadLatest(deckId: string, slide: DeckSlide): Promise<DeckMoment> {
  const [earlier, controller] = [opening, (opening = new AbortController())];
  let edited: DeckSlide | undefined;
  const unsubscribe = useDeckList.subscribe(({ decks }) => {
    const latest = decks[deckId]?.slides.find(({ id }) => id === slide.id);
    if (!latest || deepEqual(latest.presented.script, slide.presented.script)) return;
    edited = latest;
    controller.abort();
  });
  const loading = loadRecorded(slide, controller.signal);
  // Only now, so that a recording of this very slide goes on.
  earlier?.abort();
  void isRecorded(slide).then((isThere) => isThere || stopRecordingAhead());
  return loading
    .finally(unsubscribe)
    .catch((error: unknown) => (edited ? loadLatest(deckId, edited) : Promise.reject(error)));
}

async function open(moment: DeckMoment): Promise<DeckMoment> {
  await openMoment(moment, DECK);
  return moment;
}

async function openSlide(deck: Deck, slide: DeckSlide, step: number): Promise<DeckMoment> {
  if (!(await needsPlaceholder(slide, step))) return open(await loadLatest(deck.id, slide));
  return openPlaceholder(slide, DECK);
}

/** Records the slide, and then opens it behind the same step. Presses do not wait for that. */
async function replacePlaceholder(deck: Deck, slide: DeckSlide, placeholder: DeckMoment): Promise<void> {
  const replace = async (): Promise<void> => {
    if ((await isRecorded(slide)) && get().shown === placeholder && isUntouched())
      await show(get().deck, { index: indexOf(get()), step: get().step });
  };
  await trackWork(loadLatest(deck.id, slide).then(() => enqueue(replace))).catch((error: unknown) => {
    if (get().shown === placeholder) toastError(deckMessages().notShown(slide.title), error);
  });
}

/** The first step that the displayed placeholder lacks. */
function firstMissingStep(): number {
  const slide = get().shown?.isPlaceholder ? slideAt(0) : undefined;
  if (!slide) return Infinity;
  // Its recording was cancelled, so it must open again.
  return opening?.signal.aborted ? 0 : textStepCount(slide.presented);
}

/** Shows a step of the presented deck, and discards what the teacher has done on the stage. */
async function showPlace(place: Place): Promise<void> {
  const [steps, { deck, shown }] = [shownSteps(), get()];
  const step = Math.min(place.step, steps.length - 1);
  if (place.index !== indexOf(get()) || step >= firstMissingStep()) await show(deck, place);
  else if (needsReopening()) await show(deck, place, undefined, shown?.changes ? shown : undefined);
  else drawStep(steps, step);
}

/** Shows a moment of the listed deck. Rejects without changing anything if it cannot be opened. */
export const showMomentAt = (index: number): Promise<void> => showListed(() => ({ index, step: 0 }));

let preview: { readonly id: string; readonly done: Promise<void> } | undefined;

/** True until the editor's latest choice is on the stage. */
export const isPreviewPending = (): boolean => preview !== undefined;

/** Shows a slide of the listed deck for the editor. A later choice replaces one that is still opening. */
export function previewSlide(id: string): Promise<void> {
  if (preview?.id === id) return preview.done;
  cancelSwitch();
  const done: Promise<void> = enqueue(async () => {
    const index = listedDeck().slides.findIndex((slide) => slide.id === id);
    if (preview?.id === id && index >= 0) await show(listedDeck(), { index, step: 0 });
  }).finally(() => {
    if (preview?.done === done) preview = undefined;
  });
  preview = { id, done };
  return done;
}

function showListed(choose: (deck: Deck) => Place, onOpened?: () => void): Promise<void> {
  const { id, kind } = listedDeck();
  return enqueue(async () => {
    if (kind === "own") await loadDeck();
    // A deck that was left meanwhile has changed the list.
    listDeck(id);
    const [deck, place] = [listedDeck(), choose(listedDeck())];
    await show(deck, place, onOpened);
    if (useUi.getState().present) releaseKeys();
  }).then(() => completion);
}

function knownStepCount(slide: DeckSlide): number | undefined {
  if (slide.id === get().shown?.id) return shownSteps().length;
  const { body, question } = slide.presented;
  if (body && !body.reveal && !question) return 1;
  const moment = slide.presented.session === undefined ? undefined : knownMoment(slide);
  return moment && !moment.plays ? stepsOfMoment(moment).length : stepCounts.get(slide);
}

/** True if an action has hidden a question on which a class votes. The next press then returns to it. */
const isVoteInterrupted = (): boolean =>
  shownSteps()[get().step]?.question?.state === "asked" && hasActed() && useBoard.getState().devices > 0;

/** Shows the step that the waiting presses lead to. A moment that cannot be opened is reported and skipped. */
async function applyPresses(): Promise<void> {
  if (shownSteps().length === 0) return cancelSwitch();
  if (isVoteInterrupted()) {
    dispatch({ type: "presses-taken", count: 1 });
    return void returnToStep();
  }
  const { slides } = get().deck;
  // A placeholder does not know how many pictures follow its texts.
  const presses = get().presses.slice(0, Math.max(1, firstMissingStep() - get().step));
  const target = targetOf({ ...get(), presses }, slides.map(knownStepCount));
  dispatch({ type: "presses-taken", count: target.count });
  if (target.isPastEnd) toast("info", deckMessages().end, "");
  let { index, step } = target;
  if (index === indexOf(get()) && step === get().step) return;
  const by =
    Math.sign(index - indexOf(get())) || (step >= firstMissingStep() ? Math.sign(step - get().step) : 0);
  for (let slide = slides[index]; slide; slide = by === 0 ? undefined : slides[index]) {
    try {
      await showPlace({ index, step });
      break;
    } catch (error) {
      // The user cancelled the replay.
      if (failureText(error) === undefined) return cancelSwitch();
      toastError(deckMessages().notShown(slide.title), error);
      [index, step] = [indexAfter(get().deck, index, by), by > 0 ? 0 : Infinity];
    }
  }
  // Presses that arrived during the drawing are then applied together.
  await new Promise((resolve) => setTimeout(resolve));
}

const goTo = (choose: () => Place): Promise<void> =>
  enqueue(async () => {
    const place = choose();
    const slide = get().shown && get().deck.slides[place.index];
    if (slide)
      await showPlace(place).catch((error: unknown) =>
        toastError(deckMessages().notShown(slide.title), error),
      );
  });

const returnToStep = (): Promise<void> => goTo(() => ({ index: indexOf(get()), step: get().step }));

// A rewind would leave the cluster live, and it would play the slide's later steps.
setUndoHandler((actions) =>
  get().shown && (get().isSwitching || endsWithOnlyChange(actions)) ? returnToStep() : undefined,
);

/** Opens the next or previous moment, whatever steps remain in this one. */
export const goBy = (by: 1 | -1): Promise<void> => goTo(() => ({ index: indexOf(get()) + by, step: 0 }));

/** Shows a step of the slide on the stage. */
export const showStepAt = (step: number): Promise<void> => goTo(() => ({ index: indexOf(get()), step }));

/** Opens the nearest slide of the presented deck, at the step where it was left. */
export function jumpTo(index: number): Promise<void> {
  cancelSwitch();
  closeLayer("overview");
  return goTo(() => placeIn(get(), get().deck, index));
}

function press(by: 1 | -1): true {
  closeLayer("overview", "replay");
  closeSlideTerminal();
  dispatch({ type: "pressed", by });
  if (pendingTasks === 0) void enqueue(applyPresses);
  return true;
}

/** The steps of the shown moment if it has several, or else the deck's moments. */
function deckTrack(): Track | undefined {
  const [steps, { step, deck }, index] = [shownSteps(), get(), indexOf(get())];
  if (steps.length === 0) return undefined;
  const isChanged = hasActed() || currentView().diagram.view !== steps[step]?.view.diagram.view;
  // While editing, a key must not discard changes that are meant for Replace.
  if (isChanged && !useUi.getState().present) return undefined;
  const presses = { takesAllPresses: true, onEnd: press, jumpTo };
  if (steps.length > 1)
    return { ...presses, steps, index: step, show: (at) => goTo(() => ({ index, step: at })) };
  return {
    ...presses,
    steps: deck.slides.map((slide) => ({
      caption: { subject: "", sentence: slide.title, more: "" },
      at: knownMoment(slide)?.time ?? 0,
    })),
    index,
    show: (at) => at !== index && goTo(() => ({ index: at, step: 0 })),
  };
}

/** Takes the presses from the views that a step has opened. One that the teacher opens keeps its own steps. */
function slideTrack(): Track | undefined {
  const { plays, question } = get().shown ?? {};
  const view = shownSteps()[get().step]?.view;
  const isTeachers = (["tour", "inside"] as const).some((name) => isLayerOpen(name) && !view?.[name]);
  const track = (plays ?? question) && !isTeachers ? deckTrack() : undefined;
  return track ?? (pendingTasks > 0 ? { ...emptyTrack(press), jumpTo } : undefined);
}

/** Discards what was done since the moment opened. @param changed replaces the slide until it is left or reset */
export function resetMoment(changed?: DeckMoment): Promise<void> {
  cancelSwitch();
  return enqueue(async () => {
    const { deck, shown } = get();
    if (shown && (changed ?? shown).id === shown.id)
      await show(deck, { index: indexOf(get()), step: 0 }, undefined, changed);
  });
}

/** A slide's last version without errors is not stored, so a rehearsal could hide what fails in class. */
function warnOfErrors({ slides }: Deck): void {
  const positions = slides.flatMap(({ written, presented }, index) =>
    written.problems.length > 0 && presented.problems.length === 0 ? index + 1 : [],
  );
  const { withErrors, withErrorsHint } = deckMessages();
  if (positions.length > 0) toast("bad", withErrors(positions.join(", ")), withErrorsHint);
}

/**
 * Presents the listed deck in projector mode. Leaving that mode leaves the deck.
 * @param index the nearest slide is shown; by default the one on the stage, or else the step where the deck was left
 */
export function presentDeck(index?: number, step = 0): Promise<void> {
  const nearest = (deck: Deck): Place => {
    const onStage = indexOf({ ...get(), deck });
    if (index !== undefined) return { ...placeIn(get(), deck, index), step };
    return onStage < 0
      ? placeIn(get(), deck)
      : { index: onStage, step: useUi.getState().present ? get().step : 0 };
  };
  const shown = showListed(nearest, () => {
    closeLayer("deck", "dock");
    if (!useUi.getState().present) togglePresenting();
  });
  return holdKeysDuring(shown).then(() => warnOfErrors(get().deck));
}

/** Shows the deck that was presented last, with the edits made since. */
async function resumeDeck(): Promise<void> {
  const { deck } = get();
  if (deck.slides.length === 0 || !useUi.getState().present) return;
  listDeck(deck.id);
  await show(deck, placeIn(get(), deck), () => closeLayer("deck", "dock"));
  if (useUi.getState().present) releaseKeys();
}

function forget(): void {
  forgetStep();
  slideClosed();
  dispatch({ type: "closed" });
  closeLayer("moment");
  if (!isLayerOpen("deck")) listUsersDeck();
  publishNotes();
  recordAhead();
  syncTracks();
}

/** Returns to the session that the first moment replaced. */
export const leaveDeck = (): Promise<void> => leave(true);

function leave(stopsPresenting = false): Promise<void> {
  cancelSwitch();
  return enqueue(async () => {
    if (!hasActivity(useStage.getState(), "deck")) return;
    isExiting = stopsPresenting;
    await switchSession(() => leaveStage("deck")).finally(() => (isExiting = false));
  });
}

useUi.subscribe(({ present, resumable }, before) => {
  if (present === before.present || (isExiting && !present)) return;
  dispatch({ type: "step-presented" });
  if (!present) attempt(deckMessages().leave, leave());
  else if (resumable === "deck") attempt(deckMessages().present, holdKeysDuring(enqueue(resumeDeck)));
});

useCluster.subscribe(({ clock, pinned }, before) => {
  if (!get().shown || get().isSwitching) return;
  publishSlide();
  const hasNewAction = clock.marks.slice(before.clock.marks.length).some(({ isRead }) => !isRead);
  // A real client acts on the present, whichever stop of a tour is shown.
  if (hasNewAction) returnToPresent();
  // A selection would keep Loops on its workload, while the captions describe the command's.
  if (hasNewAction && !pinned && clock.marks.at(-1)?.deed.key === "typed" && !isLayerOpen("inspector"))
    select(null);
});

useNavigation.subscribe(() => {
  publishSlide();
  if (!get().isSwitching) hideLaterSteps();
});

useDeckList.subscribe(followDeckList);
