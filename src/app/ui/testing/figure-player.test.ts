/** Starts a figure from its address, against a real cluster. */
import { beforeEach, expect, it, vi } from "vitest";
import { FigureAddressError, parseFigureAddress, type Figure } from "../core/navigation/figure-address";
import { getLayer, updateDiagram, useNavigation } from "../core/navigation/navigation";
import { currentSessionLink } from "../core/persistence/share";
import { lookAtTime } from "../core/playback/time-navigation";
import { currentLists, currentScene, useCluster } from "../core/scene/cluster-store";
import { useMapDetails } from "../core/settings/map-details";
import { runCommand } from "../pages/figure/commands";
import { useFigure, visibilityChanged } from "../pages/figure/figure-store";
import { whenReady } from "../pages/figure/lifecycle";
import { seekFigure, stepFigure } from "../pages/figure/playback";
import { pressButton, resetFigure, runFigure } from "../pages/figure/player";
import { passWallTime } from "./same-thread";

const motion = vi.hoisted(() => ({ isReduced: false }));
vi.mock("../../worker/client/reduced-motion", () => ({ prefersReducedMotion: () => motion.isReduced }));
vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));

const SECOND = 1e6;
const SMALL = "masters=1&workers=2";

const desired = (): number | undefined => currentScene()?.workloads["Deployment/default/web"]?.want;
const clock = () => useCluster.getState().clock;
const post = (kubarium: string): void =>
  runCommand({ kubarium }, { stepBy: stepFigure, stepTo: seekFigure, reset: resetFigure });

function figureOf(query: string, hash = ""): Figure {
  const figure = parseFigureAddress(`?figure&${query}`, hash);
  if (figure instanceof FigureAddressError) throw new Error(`${figure.parameter} is invalid`);
  return figure;
}

/** The figure stays off screen, and so paused. */
function preload(query: string, hash = ""): Promise<void> {
  post("preload");
  return runFigure(figureOf(query, hash));
}

async function playUntil(isMet: () => boolean): Promise<void> {
  for (let waited = 0; !isMet() && waited < 120_000; waited += 160) await passWallTime(160);
  expect(isMet()).toBe(true);
}

beforeEach(() => useFigure.setState(useFigure.getInitialState()));

it("starts only when it is preloaded or visible, and runs only while it is visible and playing", async () => {
  const started = runFigure(figureOf(""));
  await passWallTime(160);
  expect(useFigure.getState().phase).toBe("waiting");
  post("preload");
  await started;
  const { masters, workers } = currentLists();
  expect([masters.length, workers.length, useNavigation.getState().diagram.view]).toEqual([3, 3, "loops"]);
  const states = [];
  for (const change of [
    () => undefined,
    () => visibilityChanged(true),
    () => post("pause"),
    () => post("play"),
    () => visibilityChanged(false),
  ]) {
    change();
    await passWallTime(320);
    states.push(clock().playing);
  }
  expect(states).toEqual([false, true, false, true, false]);
});

it("builds the cluster and the view of its address", async () => {
  await preload("controlPlane=shared&masters=1&workers=1&seed=7&cloud=false&view=addresses/shop/cart");
  expect(useCluster.getState().config).toMatchObject({
    controlPlane: "shared",
    masters: 1,
    workers: 1,
    seed: 7,
    cloud: false,
  });
  expect([useNavigation.getState().diagram.view, useMapDetails.getState().addresses]).toEqual([
    "machines",
    "shop/cart",
  ]);
});

it.each([
  ["setup=scale+web+to+4", 20],
  ["setup=scale+web+to+4&setup=wait+5+s", 5],
])("after %s, starts %i seconds later", async (setup, seconds) => {
  await preload(`${SMALL}&${setup}`);
  const passed = (useFigure.getState().start?.time ?? 0) - (clock().marks.at(-1)?.at ?? 0);
  expect([desired(), Math.round(passed / SECOND)]).toEqual([4, seconds]);
});

it.each([
  ["setup=$+kubectl+get+pod+absent", "setup", 'pods "absent" not found'],
  ["inside=worker-3/kubelet", "inside", "no machine “worker-3”"],
])("stops at %s, and names the parameter", async (query, parameter, reason) => {
  await preload(`${SMALL}&${query}`);
  expect(useFigure.getState()).toMatchObject({
    phase: "stopped",
    error: { title: expect.stringContaining(`“${parameter}”`), detail: expect.stringContaining(reason) },
  });
});

it("opens a shared link at its time and view, unless the address has a view", async () => {
  await preload(`${SMALL}&setup=scale+web+to+4&setup=wait+10+s&setup=scale+web+to+2&setup=wait+1+s`);
  lookAtTime(clock().time - 3 * SECOND);
  updateDiagram({ view: "objects" });
  const { hash } = new URL(await currentSessionLink());
  for (const [query, view] of [
    ["", "objects"],
    ["view=machines", "machines"],
  ] as const) {
    useFigure.setState(useFigure.getInitialState());
    await preload(query, hash);
    expect([desired(), useNavigation.getState().diagram.view]).toEqual([4, view]);
  }
  useFigure.setState(useFigure.getInitialState());
  await preload("inside=worker-1/kubelet", hash);
  expect(getLayer("inside")?.place).toMatchObject({ host: "worker-1", component: "kubelet" });
});

it("runs all moves of a button, reports one that fails, and resets to the end of the setup", async () => {
  await preload(`${SMALL}&setup=scale+web+to+2`);
  const isPowered = (): boolean | undefined => currentScene()?.hosts["worker-2"]?.powered;
  visibilityChanged(true);
  await pressButton({ label: "Both", move: "power off worker-2\nscale web to 1" }, 0);
  await playUntil(() => desired() === 1 && isPowered() === false);
  void pressButton({ label: "Wrong", move: "$ kubectl get pod absent" }, 1);
  await playUntil(() => useFigure.getState().error?.title === "“Wrong” failed:");
  post("reset");
  await whenReady();
  expect([desired(), isPowered(), useFigure.getState().error]).toEqual([2, true, null]);
});

// The loop never ends, so this case must be the last.
it("plays its moves in a loop, and waits for Play before each run if motion is reduced", async () => {
  motion.isReduced = true;
  void preload(`${SMALL}&play=scale+web+to+2`);
  await whenReady();
  visibilityChanged(true);
  await passWallTime(4000);
  expect([desired(), useFigure.getState().mode]).toEqual([3, "paused"]);
  post("play");
  await playUntil(() => useFigure.getState().mode === "paused");
  expect(desired()).toBe(2);
  motion.isReduced = false;
  post("play");
  for (const replicas of [3, 2, 3]) await playUntil(() => desired() === replicas);
  expect(useFigure.getState().mode).toBe("playing");
});
