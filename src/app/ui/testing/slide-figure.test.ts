/** Steps a slide's figure and presses its buttons, against a real cluster. */
import { beforeAll, expect, it, vi } from "vitest";
import { currentScene, DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { runToTime } from "../core/playback/controls";
import { startSession } from "../core/session/stage";
import { useSlide, type Slide } from "../core/session/slide";
import { runCommand } from "../pages/figure/commands";
import { useFigure, visibilityChanged } from "../pages/figure/figure-store";
import { whenReady } from "../pages/figure/lifecycle";
import { pressButton } from "../pages/slide-figure/experiment";
import { replay, runSlide, stepBy, stepTo } from "../pages/slide-figure/player";
import { passWallTime } from "./same-thread";

vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../teach/deck/recordings/store", () => import("./built-recordings"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));

const slide = (): Slide => useSlide.getState().slide!;
const now = (): number => useCluster.getState().clock.time;
const desired = (): number | undefined => currentScene()?.workloads["Deployment/default/web"]?.want;
const press = (...moves: readonly string[]): Promise<unknown> =>
  Promise.all(moves.map((move, index) => pressButton({ label: move, move }, index)));

function post(data: unknown): Promise<void> {
  runCommand(data, { stepBy, stepTo, reset: replay });
  return whenReady();
}

// Slide 7 scales web from 2 to 3.
beforeAll(async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 0 });
  visibilityChanged(true);
  await Promise.all([runSlide({ lecture: { name: "", slide: "7", step: "3" } }), post({ kubarium: "next" })]);
});

it("counts a press during the startup from the address's step, and stays within the slide", async () => {
  expect(slide()).toMatchObject({ index: 6, step: 3 });
  await post({ kubarium: "step", index: 99 });
  await post({ kubarium: "next" });
  await post({ kubarium: "previous" });
  expect(slide()).toMatchObject({ index: 6, step: slide().stepCount - 2 });
});

it("ignores malformed messages", async () => {
  await post({ kubarium: "step", index: 2 });
  const steps = [undefined, null, "1", 1.5, -1, NaN, Infinity, [1]].map((index) => ({
    kubarium: "step",
    index,
  }));
  for (const data of [null, "next", { index: 1 }, { kubarium: "constructor" }, ...steps]) {
    await post(data);
    expect(slide().step).toBe(2);
  }
});

it("acts on the displayed step, runs only while visible, and then returns to the steps", async () => {
  await post({ kubarium: "reset" });
  await press("delete a pod of web");
  await passWallTime(3000);
  expect(slide()).toMatchObject({ isInterrupted: true, caption: null });
  expect(desired()).toBe(2);
  visibilityChanged(false);
  await passWallTime(200);
  expect(useCluster.getState().clock.playing).toBe(false);
  visibilityChanged(true);
  await post({ kubarium: "next" });
  expect([slide().step, slide().isInterrupted, desired()]).toEqual([1, undefined, 3]);
});

it("takes pause and play only after a button", async () => {
  const playsAfter = async (kubarium: string): Promise<boolean> => {
    await post({ kubarium });
    await passWallTime(320);
    return useCluster.getState().clock.playing;
  };
  await post({ kubarium: "reset" });
  expect([await playsAfter("play"), slide().step]).toEqual([false, 0]);
  await press("scale web to 4");
  expect([await playsAfter("pause"), await playsAfter("play")]).toEqual([false, true]);
});

it("applies quick presses in their order", async () => {
  await post({ kubarium: "reset" });
  await press("scale web to 4", "scale web to 2");
  await runToTime(now() + 2e6);
  expect([desired(), useFigure.getState().error]).toEqual([2, null]);
});

it.each(["scale web to 2", "power on worker-2", "start kube-scheduler on master-1"])(
  "keeps the step, and shows a note, after the needless %s",
  async (move) => {
    await post({ kubarium: "reset" });
    await press(move);
    expect([slide().isInterrupted, useFigure.getState().error?.isNote]).toEqual([undefined, true]);
  },
);

it("shows a note when a container is crashed twice", async () => {
  await post({ kubarium: "reset" });
  const { name } = Object.values(currentScene()!.pods).find(({ namespace }) => namespace === "default")!;
  await press(`crash ${name}`, `crash ${name}`);
  expect(useFigure.getState().error).toMatchObject({ isNote: true, detail: "" });
});
