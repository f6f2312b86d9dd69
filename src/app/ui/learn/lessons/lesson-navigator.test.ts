import { expect, it, vi } from "vitest";
import { readLesson } from "../../../lessons/format/read-lesson";
import { useCluster } from "../../core/scene/cluster-store";
import type { MutableScene } from "../../core/scene/indexed-scene";
import { LessonNavigator } from "./lesson-navigator";

/** Requests sent to the worker, and callbacks of earlier requests that resolve first. */
const worker = vi.hoisted(() => ({ requests: [] as string[], first: [] as (() => void)[] }));
/** Queue of failures to return for the next runs of moves. */
const failures = vi.hoisted((): { kind: "nameless"; name: string }[][] => []);

vi.mock("../../core/session/session-startup", () => ({
  startCluster: () => Promise.resolve(),
  currentConfig: () => ({}),
}));
vi.mock("../../core/session/session-transport", () => ({
  async send({ t }: { readonly t: string }) {
    worker.requests.push(t);
    await Promise.resolve();
    for (const respond of worker.first.splice(0)) respond();
  },
}));
vi.mock("../../core/playback/time-navigation", () => ({
  goBack: (how: string) => Promise.resolve(worker.requests.push(how)),
  goTo: () => Promise.resolve(worker.requests.push("go")),
}));
vi.mock("../../core/moves/lesson-shell", () => ({
  cachedOutputOf: () => undefined,
  clearOutputCache: () => undefined,
  transcriptLength: () => 0,
  printedSince: () => "",
}));
vi.mock("../../core/moves/moves", () => ({
  runMoves: () => Promise.resolve({ names: {}, failures: failures.shift() ?? [] }),
  passTime: () => Promise.resolve(true),
  sceneNow: () => ({ time: 5, pods: {}, workloads: {} }),
  LESSON_WAIT_TIMEOUT: 1,
  SECOND: 1_000_000,
}));

const FILE = [
  ...["---", "format: 1", "title: t", "minutes: 1", "---", "Look."],
  ...["```setup", "power off worker-1", "```", "```do", "power on worker-1", "```"],
].join("\n");

const reading = readLesson(FILE);
if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
const { lesson } = reading;

/** Sets a paused cluster with `done` history entries. */
const at = (done: number): void =>
  useCluster.setState(({ clock }) => ({
    status: "running",
    config: lesson.cluster,
    clock: { ...clock, time: 5, done, marks: [] },
  }));

it("detects that a step's setup was undone", async () => {
  // The clock is paused during setup, so the step begins at the time of that action.
  at(1);
  const nav = new LessonNavigator(lesson, { kind: "lesson" });
  await nav.toStep(0, () => true);
  expect(nav.isOffTrack).toBe(false);
  at(0);
  expect(nav.isOffTrack).toBe(true);
  // A different action replaces the undone one.
  nav.observe({ time: 5 } as MutableScene);
  at(1);
  expect(nav.isOffTrack).toBe(true);
});

it("pauses a cluster that was starting, even if its opener then plays it", async () => {
  worker.requests = [];
  useCluster.setState({ status: "starting" });
  const arrived = new LessonNavigator(lesson, { kind: "lesson" }).toStep(0, () => true);
  await Promise.resolve();
  expect(worker.requests).toEqual([]);
  worker.first.push(() => worker.requests.push("play"));
  at(0);
  await arrived;
  expect(worker.requests).toEqual(["pause", "play", "pause"]);
});

const FAILURE = { kind: "nameless", name: "pod" } as const;

it("reports failed moves, and restarts only if that can help", async () => {
  at(0);
  failures.push([FAILURE]);
  const nav = new LessonNavigator(lesson, { kind: "lesson" });
  await nav.toStep(0, () => true);
  expect(nav.failures).toEqual([FAILURE]);
  // The learner's action is undone first. If the moves still fail, it was not the cause.
  useCluster.setState(({ clock }) => ({
    clock: { ...clock, done: 1, marks: [{ at: 5, done: 0, deed: { key: "input", values: {} } }] },
  }));
  worker.requests = [];
  failures.push([FAILURE]);
  await nav.show(
    () => Promise.resolve(),
    () => true,
  );
  expect(worker.requests).toEqual(["go", "pause"]);
  expect(nav.failures).toEqual([FAILURE]);
});
