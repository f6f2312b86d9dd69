/** Presents moments that play, against a real cluster. */
import { beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { scaleRequest } from "../core/actions/requests";
import { keepAsSlide, replaceWithDisplayed } from "../teach/deck/commands";
import { viewOf } from "../teach/deck/view-data";
import { listedDeck, showOpenedDeck } from "../teach/deck/deck-list";
import { loadDeck } from "../teach/deck/deck-store";
import { undoEdit } from "../teach/deck/own-decks";
import { momentsOf } from "../teach/deck/slide-moments";
import { sectionsOf, withoutSteps, type DeckMoment } from "../teach/deck/kept-slide";
import { jumpTo, presentDeck, showMomentAt } from "../teach/deck/presentation";
import { usePresentation } from "../teach/deck/presentation-store";
import { startVoting } from "../teach/deck/voting";
import { typeLine } from "../core/moves/lesson-shell";
import { pause, play, runToTime } from "../core/playback/controls";
import { branchAtViewedInstant, goBack, lookAtTime, returnToPresent } from "../core/playback/time-navigation";
import { step, topTrack } from "../core/playback/tracks";
import { countAttendance, useBoard } from "../core/session/board";
import { hasPendingWork } from "../core/scheduling/pending-work";
import { currentScene, DEFAULT_CONFIG, isInPast, useCluster } from "../core/scene/cluster-store";
import { followEntry, startLeading, stopFollowing, useLockstep } from "../teach/classroom/lockstep";
import { captureMoment } from "../core/session/moment";
import { getLayer, showDiagram } from "../core/navigation/navigation";
import { startSession } from "../core/session/stage";
import { requestApi, run } from "../core/session/session-transport";
import { useSlide, type Slide } from "../core/session/slide";

const disk = vi.hoisted(() => {
  vi.stubGlobal(
    "BroadcastChannel",
    class {
      postMessage = vi.fn();
      addEventListener = vi.fn();
    },
  );
  return new Map<string, unknown>();
});
vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("addEventListener", vi.fn());
vi.stubGlobal("location", new URL("http://localhost/"));
vi.stubGlobal("history", {
  state: null,
  replaceState: (_: null, __: string, to: URL) => (location.href = to.href),
});
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.mock("../teach/deck/thumbnail", () => ({ captureThumbnail: async () => "" }));
vi.mock("../teach/deck/record-ahead", () => ({ recordAhead: vi.fn(), stopRecordingAhead: vi.fn() }));
vi.mock("idb-keyval", () => ({
  createStore: vi.fn(),
  get: async (key: string) => disk.get(key),
  update: async (key: string, next: (old: unknown) => unknown) => disk.set(key, next(disk.get(key))),
}));

const now = (): number => useCluster.getState().clock.time;
const slide = (): Slide => useSlide.getState().slide!;
const desired = (): number | undefined => currentScene()?.workloads["Deployment/default/web"]?.want;
const scale = (to: number): Promise<unknown> =>
  requestApi(scaleRequest({ kind: "Deployment", namespace: "default", name: "web" }, to));

async function press(...presses: readonly (1 | -1)[]): Promise<void> {
  for (const by of presses) step(by);
  do await new Promise((resolve) => setTimeout(resolve));
  while (usePresentation.getState().presses.length > 0 || hasPendingWork());
}

const text = { sentence: "Watch the pod.", more: "" };
const question = { text: "Does it start?", answers: ["Yes", "No"], right: 1 };
let moments: readonly DeckMoment[];
let time: number;
let waitedUntil: number;

beforeAll(async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 2, traffic: 0 });
  await pause();
  await scale(2);
  // The deleted pod outlasts its preStop sleep of 5 s.
  await runToTime((time = now() + 10e6));
  await run({ type: "stop-component", host: "master-1", component: "kube-scheduler" });
  await runToTime(now() + 25e6);
  await scale(3);
  waitedUntil = now() + 7_000_123;
  await runToTime(now() + 15e6);
  await run({ type: "start-component", host: "master-1", component: "kube-scheduler" });
  await runToTime(now() + 45e6);
  const base = { ...(await captureMoment()), time, view: viewOf({}), thumbnail: "", outline: "" };
  const inside = { path: "kube-scheduler", station: { station: 1 }, showsDetails: false };
  const steps = [
    { beat: "quorum-lost" },
    { beat: "deployment-scaled" },
    { view: { inside } },
    { time: waitedUntil, text },
  ];
  moments = [
    {
      ...base,
      id: "a",
      title: "A",
      minutes: 2,
      notes: "Ask first.",
      text,
      question,
      plays: { done: 1, steps },
    },
    { ...base, id: "b", title: "B", plays: { done: 1 } },
  ];
});

const list = async (deck: readonly DeckMoment[]): Promise<void> =>
  showOpenedDeck("talk", await sectionsOf(deck), "own");

beforeEach(async () => {
  await list(moments);
  const { shown } = usePresentation.getState();
  await (shown?.id === listedDeck().slides[0]!.id ? topTrack().show(0) : presentDeck(0));
});

it("shows the text, the question and each chosen step, and skips a missing beat", async () => {
  expect(currentScene()).toMatchObject({ time, beat: null });
  expect(slide()).toMatchObject({ step: 0, stepCount: 5, caption: text, question: null });
  expect(useBoard.getState().speakerNotes).toContain("Ask first.");
  await press(1);
  expect([slide().question?.state, desired()]).toEqual(["asked", 2]);
  await press(1);
  expect([currentScene()?.beat?.key, desired()]).toEqual(["deployment-scaled", 3]);
  await press(1);
  expect(getLayer("inside")?.station).toEqual({ station: 1 });
  expect(currentScene()?.beat?.key).toBe("deployment-scaled");
  await press(1);
  expect(currentScene()).toMatchObject({ time: waitedUntil, beat: null });
  expect([slide().question?.state, getLayer("inside")]).toEqual(["answered", undefined]);
});

it("plays the beats of several actions, and goes back to the previous moment's last step", async () => {
  await presentDeck(99);
  const { steps, show } = topTrack();
  expect(steps.map(({ caption }) => caption.sentence).join(" ")).toMatch(
    /You stopped.*You scaled.*stays Pending.*You started.*scheduler chose/,
  );
  await show(steps.length - 1);
  expect(slide().isEnd).toBe(true);
  await press(...steps.map(() => -1 as const));
  expect(slide()).toMatchObject({ index: 0, step: 4, isEnd: false });
});

it("draws only the last step of a burst", async () => {
  const drawn: unknown[] = [];
  const stop = useSlide.subscribe((next, last) => next.slide !== last.slide && drawn.push(slide().step));
  await press(-1, 1, 1, 1, 1, -1);
  stop();
  expect(drawn).toEqual([3]);
});

it("runs the cluster after an action on a step, and continues with the next press", async () => {
  onTestFinished(startVoting());
  await press(1);
  const vote = useBoard.getState().board!.question;
  await branchAtViewedInstant();
  expect(currentScene()?.beat).toBeNull();
  await scale(5);
  expect(slide()).toMatchObject({ isInterrupted: true, caption: null, question: null });
  expect([useCluster.getState().clock.playing, desired()]).toEqual([true, 5]);
  expect(useBoard.getState().board?.question).toBe(vote);
  await press(1);
  expect([slide().step, slide().isInterrupted, desired()]).toEqual([2, undefined, 3]);
});

it("undoes the teacher's actions one by one, and then returns to the paused step", async () => {
  for (const at of [1, 2]) {
    await press(1);
    const [before, { time: shownAt }, replicas] = [slide(), currentScene()!, desired()];
    await scale(5);
    await scale(6);
    await goBack("undo");
    expect([slide().isInterrupted, desired()]).toEqual([true, 5]);
    await goBack("undo");
    expect(slide()).toEqual({ ...before, step: at });
    expect([currentScene()?.time, desired()]).toEqual([shownAt, replicas]);
    expect(useCluster.getState().clock.playing).toBe(false);
  }
  await press(1);
  expect(slide().step).toBe(3);
});

it("stops at the step when Undo is pressed more often than the teacher has acted", async () => {
  await press(1, 1);
  const before = slide();
  await scale(5);
  await scale(6);
  await Promise.all([goBack("undo"), goBack("undo"), goBack("undo")]);
  expect([slide(), desired()]).toEqual([before, 3]);
});

it("reads the displayed step, and keeps its question and picture until a write", async () => {
  await press(1);
  const [before, { epoch }] = [slide(), useCluster.getState()];
  const { printed } = await typeLine("kubectl get deployment web -o jsonpath={.spec.replicas}");
  await typeLine("kubectl logs deployment/web");
  await press();
  expect([printed, slide(), currentScene()?.time]).toEqual(["2", before, time]);
  expect(useCluster.getState()).toMatchObject({
    epoch,
    clock: { playing: false },
    branches: { branches: [{}] },
  });
  await typeLine("kubectl scale deployment web --replicas=5");
  expect([slide().isInterrupted, useCluster.getState().looking, desired()]).toEqual([true, null, 5]);
});

it("keeps the shell's state between reads, and then continues the deck", async () => {
  await typeLine("KEPT=yes; sleep 2");
  expect((await typeLine("echo $KEPT")).printed).toBe("yes\n");
  await press(1, 1);
  expect([currentScene()?.beat?.key, desired()]).toEqual(["deployment-scaled", 3]);
});

it("says when a read has taken the cluster past a later step", async () => {
  await press(1, 1, 1);
  const { sentence } = topTrack().steps[slide().step]!.caption;
  await typeLine("sleep 10");
  await press();
  expect(slide().caption).toMatchObject({ sentence, more: expect.stringContaining("later step") });
  await press(1);
  expect(slide().caption?.more ?? "").not.toContain("later step");
});

it("reveals no later step while a question is open", async () => {
  await press(1);
  lookAtTime(Infinity);
  expect([currentScene()?.time, isInPast(useCluster.getState())]).toEqual([time, false]);
  await play();
  await runToTime(time + 30e6);
  expect([currentScene()?.time, desired(), slide().question?.state]).toEqual([time + 30e6, 2, "asked"]);
});

it("returns to a question that an action has hidden from a class", async () => {
  countAttendance(2, []);
  onTestFinished(() => countAttendance(0, []));
  await press(1);
  await scale(5);
  await press(1);
  await expect.poll(() => [slide().question?.state, desired()]).toEqual(["asked", 2]);
});

it("keeps no branch with later steps after an action at an earlier time", async () => {
  lookAtTime(time - 1e6);
  await scale(4);
  expect(useCluster.getState().branches.branches).toHaveLength(1);
});

it("returns to a slide at its step, and gives the speaker the next words", async () => {
  const planned = { from: 0, to: 2, total: 2 };
  expect(useSlide.getState().cue).toMatchObject({ next: { sentence: question.text }, planned });
  await press(1, 1);
  await jumpTo(1);
  await jumpTo(0);
  expect(slide()).toMatchObject({ index: 0, step: 2 });
});

it("adopts an edit of the shown sentences, also after a read", async () => {
  await list([{ ...moments[0]!, text: { ...text, more: "Now." } }]);
  expect(slide()).toMatchObject({ count: 1, caption: { more: "Now." } });
  await typeLine("kubectl get pods");
  await list([{ ...moments[0]!, text: { ...text, more: "Later." } }]);
  await expect.poll(() => slide().caption?.more).toBe("Later.");
});

it("keeps an action with its steps, which Replace and Undo preserve", async () => {
  await press(1, 1);
  await keepAsSlide();
  const stored = async (): Promise<readonly DeckMoment[]> => momentsOf(await loadDeck());
  const kept = (await stored())[0]!;
  expect(kept).toMatchObject({ title: "You scaled web from 2 to 3 replicas.", plays: { done: 2 } });
  expect(withoutSteps(kept)).toMatchObject({ time: currentScene()?.time, plays: undefined });
  await showMomentAt(0);
  expect(desired()).toBe(2);
  showDiagram("loops");
  await replaceWithDisplayed(listedDeck().id, listedDeck().slides[0]!);
  expect(await stored()).toMatchObject([{ plays: kept.plays, view: { diagram: { view: "loops" } } }]);
  await undoEdit();
  expect(await stored()).toEqual([kept]);
});

it("shows the same step to a follower, who sees nothing later and continues there alone", async () => {
  const log: Parameters<typeof followEntry>[0][] = [];
  const stop = startLeading((entry) => log.push(entry));
  await press(1, 1);
  stop();
  const { pods, beat, time: at } = currentScene()!;
  for (const entry of log) followEntry(entry);
  await expect.poll(() => useLockstep.getState().isReplaying).toBe(false);
  await press();
  expect(useCluster.getState().clock.led).toBeDefined();
  expect(currentScene()).toMatchObject({ pods, beat, time: at });
  expect(isInPast(useCluster.getState())).toBe(false);
  for (const goLater of [returnToPresent, () => lookAtTime(Infinity), () => step(1)]) {
    goLater();
    expect(currentScene()?.time).toBe(at);
  }
  lookAtTime(at - 1e6);
  expect(isInPast(useCluster.getState())).toBe(true);
  await stopFollowing();
  expect(useCluster.getState()).toMatchObject({ looking: null, pinned: null, clock: { time: at } });
});

it("shows no later step to a follower that is still loading when the teacher acts", async () => {
  const log: Parameters<typeof followEntry>[0][] = [];
  const stop = startLeading((entry) => log.push(entry));
  await press(1);
  await scale(5);
  await press();
  stop();
  const seen = new Set<unknown>();
  for (const entry of log) followEntry(entry);
  onTestFinished(useLockstep.subscribe(({ isReplaying }) => isReplaying || seen.add(desired())));
  await expect.poll(() => [...seen]).toEqual([2]);
});
