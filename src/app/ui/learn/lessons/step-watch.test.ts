import { beforeEach, expect, it } from "vitest";
import { readLesson } from "../../../lessons/format/read-lesson";
import type { MutableScene } from "../../core/scene/indexed-scene";
import { useCluster } from "../../core/scene/cluster-store";
import { StepWatch } from "./step-watch";

const FILE = [
  ...["---", "format: 1", "title: t", "minutes: 1", "---", "Look."],
  ...["```check", "- Three `always web.ready at least 3`", "```"],
  ...["```do", "power off worker-1", "```"],
].join("\n");

const scene = (time: number, reallyReady: number): MutableScene =>
  ({
    time,
    pods: {},
    workloads: { web: { namespace: "default", name: "web", reallyReady } },
  }) as unknown as MutableScene;

/** Sets the times of the actions since the step began. */
const act = (...times: readonly number[]): void =>
  useCluster.setState(({ clock }) => ({
    clock: { ...clock, marks: times.map((at, done) => ({ at, done, deed: { key: "input", values: {} } })) },
  }));

beforeEach(() => act());

it("resets a failed check when the action that broke it is undone", () => {
  const reading = readLesson(FILE);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  const watch = new StepWatch(reading.lesson.steps[0]!, {}, scene(0, 3), 0);
  watch.observe(scene(1_000_000, 3));
  // The frame that follows an action has the same timestamp.
  act(1_000_000);
  watch.observe(scene(1_000_000, 2));
  watch.observe(scene(9_000_000, 2));
  expect(watch.verdicts[0]?.lost).toBe(true);
  // Undo: the cluster rewinds to before the action and continues.
  act();
  watch.observe(scene(1_016_000, 3));
  expect(watch.verdicts[0]?.lost).toBe(false);
});

it("calls a goal overdue in a lesson, but never in an incident", () => {
  const reading = readLesson(FILE.replace("always ", ""));
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  const watch = new StepWatch({ ...reading.lesson.steps[0]!, moves: [] }, {}, scene(0, 2), 0);
  act(1_000_000);
  const later = scene(3600e6, 2);
  watch.observe(later);
  expect(watch.findMistake(later, false)?.key).toBe("overdue");
  expect(watch.findMistake(later, true)).toBeUndefined();
});
