/** `window.kubarium`, against a real cluster. */
import { beforeEach, describe, expect, it, vi } from "vitest";
import example from "../../lessons/deck/testdata/self-healing.txt?raw";
import { getLayer, select, updateDiagram, useNavigation } from "../core/navigation/navigation";
import { lookInside } from "../core/navigation/inside";
import { DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { runLine } from "../core/session/run-line";
import { useSlide } from "../core/session/slide";
import { startSession } from "../core/session/stage";
import { takeCamera, useUi } from "../core/settings/ui-store";
import { automation as kubarium } from "../pages/scripting-api/automation";
import { listedDeck } from "../teach/deck/deck-list";
import { leaveDeck } from "../teach/deck/presentation";
import { passWallTime } from "./same-thread";

vi.hoisted(() =>
  vi.stubGlobal(
    "BroadcastChannel",
    class {
      postMessage = vi.fn();
    },
  ),
);
vi.stubGlobal("addEventListener", vi.fn());
vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.mock("../teach/deck/record-ahead", () => ({ recordAhead: vi.fn(), stopRecordingAhead: vi.fn() }));
vi.mock("../teach/deck/thumbnail", () => ({ captureThumbnail: () => Promise.resolve("") }));

const SECOND = 1e6;
const POWER_OFF = { type: "power-off", host: "worker-2" } as const;

const now = (): number => kubarium.scene().time;
const runFor = (seconds: number): Promise<unknown> => kubarium.runUntil(now() + seconds * SECOND);
const isPowered = (): boolean | undefined => kubarium.scene().hosts["worker-2"]?.powered;
const commands = async (): Promise<string[]> =>
  (await kubarium.history()).history.entries.map(({ command }) => command.type);

beforeEach(async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 2, traffic: 0 });
  await kubarium.pause();
});

it("runs until a predicate holds, or rejects exactly at its limit", async () => {
  const start = now();
  await kubarium.resume();
  const { time } = await kubarium.runUntil((scene) => scene.time >= start + SECOND);
  expect(time - start).toSatisfy((passed: number) => passed >= SECOND && passed < 1.2 * SECOND);
  expect([now(), useCluster.getState().clock.playing]).toEqual([time, false]);
  await expect(kubarium.runUntil(() => false, { limit: 250_000 })).rejects.toThrow("0.25 virtual seconds");
  expect(now()).toBe(time + 250_000);
});

it("runs at the chosen speed, and only between resume and pause", async () => {
  const start = now();
  await kubarium.setPace({ mode: "speed", speed: 4 });
  await kubarium.resume();
  await passWallTime(1600);
  await kubarium.pause();
  await passWallTime(800);
  expect((now() - start) / SECOND).toBeCloseTo(6.4, 0);
  await kubarium.setPace({ mode: "director" });
});

it("steps by an event, a message or a decision", async () => {
  await kubarium.run(POWER_OFF);
  await runFor(1);
  const start = now();
  await kubarium.step("event");
  expect(now() - start).toBeLessThan(SECOND);
  await kubarium.step("decision");
  expect(now() - start).toBeGreaterThan(30 * SECOND);
});

it("traces a request, and shows the instant at which it ended", async () => {
  const trace = await kubarium.trace({ from: "worker-1", url: "http://absent.example/" });
  expect(trace).toMatchObject({ id: 1, from: "worker-1", ok: false, cause: "name-not-found" });
  expect(now()).toBeGreaterThanOrEqual(trace.endedAt);
});

it("undoes the last command that is not a read, and restarts before all", async () => {
  const start = now();
  await kubarium.run({ type: "add-worker" });
  await runFor(1);
  await kubarium.run(POWER_OFF);
  await runFor(1);
  await runLine("1", "kubectl get pods");
  await kubarium.undo();
  expect([await commands(), isPowered()]).toEqual([["add-worker"], true]);
  await kubarium.run(POWER_OFF);
  await kubarium.restart();
  expect([await commands(), now()]).toEqual([[], start]);
});

it("views an earlier time until it resumes, and rejects one that is no number", async () => {
  await runFor(1);
  const before = now();
  await runFor(1);
  await kubarium.run(POWER_OFF);
  await runFor(1);
  expect([(await kubarium.goTo(before)).time, isPowered()]).toEqual([before, true]);
  await expect(kubarium.goTo(NaN)).rejects.toThrow("must be a number");
  await kubarium.resume();
  expect([isPowered(), await commands()]).toEqual([false, ["power-off"]]);
});

it("opens a link at its time, with its selection, camera and view", async () => {
  const shown = (): unknown[] => {
    const { selected, diagram } = useNavigation.getState();
    return [
      isPowered(),
      selected,
      useUi.getState().camera,
      diagram.view,
      getLayer("inside")?.place.component,
    ];
  };
  const [selected, camera] = [{ kind: "host", id: "worker-1" } as const, { x: 10, y: -20, zoom: 1.5 }];
  await runFor(1);
  await kubarium.run(POWER_OFF);
  await runFor(5);
  const time = now();
  await runFor(1);
  await kubarium.run({ ...POWER_OFF, type: "power-on" });
  await runFor(1);
  await kubarium.goTo(time);
  updateDiagram({ view: "loops" });
  select(selected);
  takeCamera(camera);
  const plain = await kubarium.link();
  lookInside({ component: "etcd" });
  const inside = await kubarium.link();
  updateDiagram({ view: "objects" });
  select(null);
  takeCamera({ x: 0, y: 0, zoom: 1 });
  await kubarium.open(plain);
  expect(shown()).toEqual([false, selected, camera, "loops", undefined]);
  await kubarium.open(inside);
  expect(getLayer("inside")?.place.component).toBe("etcd");
  updateDiagram({ view: "machines" });
});

describe("deck", () => {
  it("keeps the displayed picture under its title or caption, and an action's steps on request", async () => {
    await expect(kubarium.deck.keep("Early", { withSteps: true })).rejects.toThrow(/action/);
    const start = now();
    await kubarium.deck.keep("Before");
    await kubarium.run(POWER_OFF);
    await kubarium.resume();
    await passWallTime(500);
    await kubarium.pause();
    await kubarium.deck.keep();
    await kubarium.deck.keep("With steps", { withSteps: true });
    expect(await kubarium.deck.list()).toMatchObject([
      { title: "Before", time: start },
      { title: "worker-2 lost power." },
      { title: "With steps" },
    ]);
    const stepCounts = [];
    for (const index of [0, 1, 2]) {
      await kubarium.deck.show(index);
      stepCounts.push([isPowered(), (useSlide.getState().slide?.stepCount ?? 1) > 1]);
    }
    expect(stepCounts).toEqual([
      [true, false],
      [false, false],
      [true, true],
    ]);
    await leaveDeck();
  });

  it("opens a text, and rejects another with the lines of its errors", async () => {
    await kubarium.deck.open(example);
    expect(await kubarium.deck.save({ format: "markdown" })).toBe(example);
    const line = example.split("\n").indexOf("show: loops") + 1;
    await expect(kubarium.deck.open(example.replace("show: loops", "show: lops"))).rejects.toThrow(
      new RegExp(`^Line ${line}: "show" expects`),
    );
    expect(listedDeck().text).toBe(example);
  });
});
