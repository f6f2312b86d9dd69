/** Tests moments against a real cluster. */
import { expect, it, vi } from "vitest";
import { scaleRequest } from "../core/actions/requests";
import { outlineOf } from "../teach/deck/outline";
import { currentScene, DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { currentRecording } from "../core/scene/displayed-scene";
import { captureMoment, openMoment } from "../core/session/moment";
import { showMomentView } from "../core/session/moment-view";
import { select, showDiagram, useNavigation } from "../core/navigation/navigation";
import { startSession } from "../core/session/stage";
import { run, send } from "../core/session/session-transport";
import { goBack, lookAtTime } from "../core/playback/time-navigation";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const now = (): number => useCluster.getState().clock.time;
const runFor = (seconds: number): Promise<unknown> => send({ t: "run-until", time: now() + seconds * 1e6 });

it("keeps the displayed branch up to the displayed time, with its view", async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 2, traffic: 0 });
  await run({ type: "add-worker" });
  await goBack("undo");
  await run({ type: "power-off", host: "worker-1" });
  await runFor(10);
  await run({ type: "power-off", host: "worker-2" });
  await runFor(2);
  lookAtTime(now() - 4e6);
  showDiagram("loops");
  select({ kind: "host", id: "worker-1" });
  const [outline, moment] = [outlineOf(currentScene()), await captureMoment()];
  expect(useCluster.getState().looking?.time).toBe(moment.time);

  showDiagram("machines");
  await openMoment(moment);
  showMomentView(moment);
  const { clock, branches, looking } = useCluster.getState();
  expect([clock.time, clock.playing, clock.marks.length, looking]).toEqual([moment.time, false, 1, null]);
  expect([branches.branches.length, outlineOf(currentScene())]).toEqual([1, outline]);
  expect(useNavigation.getState()).toMatchObject({
    diagram: { view: "loops" },
    selected: { id: "worker-1" },
  });
});

it("records a kept tour's action in detail, and replays it to the same state", async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 2, traffic: 0 });
  const start = now();
  await send({
    t: "request",
    request: scaleRequest({ kind: "Deployment", namespace: "default", name: "web" }, 4),
  });
  await runFor(6);
  const [{ hash }, moment] = [await send({ t: "history" }), await captureMoment()];
  await openMoment({ ...moment, view: { ...moment.view, tour: { stop: 0 } } });
  expect((await send({ t: "history" })).hash).toBe(hash);
  const recording = currentRecording()!;
  const states = Array.from({ length: 100 }, (_, step) => {
    const { workloads, pods } = recording.at({ time: start + step * 2000, done: Infinity }).folded.scene;
    const count = Object.values(pods).filter(({ workload }) => workload === "Deployment/default/web").length;
    return `${workloads["Deployment/default/web"]?.want} desired, ${count} exist`;
  });
  expect(states).toContain("4 desired, 3 exist");
});
