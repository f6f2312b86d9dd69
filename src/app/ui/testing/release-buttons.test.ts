/** Presses the workload bar's buttons on a real cluster. */
import { expect, it, vi } from "vitest";
import { PAGE_CLUSTER } from "../../../cluster/default-cluster";
import { contextOf, perform } from "../core/actions/registry";
import { currentScene, useCluster } from "../core/scene/cluster-store";
import { onKubectlNotes } from "../core/session/kubectl-log";
import { runLine } from "../core/session/run-line";
import { send } from "../core/session/session-transport";
import { startSession } from "../core/session/stage";
import { fitButtons, releaseButtonsOf } from "../views/workload-cards/release-choice";
import { rolloutGroupsOf } from "../views/workload-cards/rollout-groups";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const WEB = "Deployment/default/web";
const ENTITY = { kind: "workload", id: WEB } as const;
const lines: string[] = [];
onKubectlNotes((line) => lines.push(line));

const workload = (id = WEB) => currentScene()!.workloads[id]!;
const buttons = (id = WEB) => releaseButtonsOf(workload(id), contextOf({ kind: "workload", id }));
const labels = (room = 99) => fitButtons(workload(), buttons(), room).shown.map(({ label }) => label);
const commandOf = (id: string, context = contextOf(ENTITY)) =>
  buttons()
    .find((button) => button.id === id)
    ?.action.kubectl?.(context);
const pass = (seconds: number) =>
  send({ t: "run-until", time: useCluster.getState().clock.time + seconds * 1e6 });

async function press(id: string, seconds = 40): Promise<string | undefined> {
  const before = JSON.stringify(buttons());
  perform(buttons().find((button) => button.id === id)!.action, contextOf({ kind: "workload", id: WEB }));
  await vi.waitFor(async () => {
    await pass(0.2);
    expect(JSON.stringify(buttons())).not.toBe(before);
  });
  await pass(seconds);
  return lines.at(-1);
}

const groups = () =>
  rolloutGroupsOf(
    workload(),
    workload().pods.map((uid) => currentScene()!.pods[uid]!),
  ).map(({ label, pods }) => `${label} ${pods.length}`);

it("releases, breaks, rolls back and autoscales, and fails requests only without the hook", async () => {
  await startSession({ ...PAGE_CLUSTER, masters: 1, traffic: 100 });
  await pass(5);
  const { failures = 0 } = currentScene()!.traffic;
  expect(labels()).toEqual(["Release 2.0", "Release a broken version", "Autoscale"]);
  expect(labels(10)).toEqual(["Release 2.0"]);
  // The notes give way to the first button. A bar without room for it has only the menu, or nothing.
  const counts = (room: number): number[] =>
    Object.values(fitButtons(workload(), buttons(), 0, room)).map(({ length }) => length);
  expect([10, 3, 1].map(counts)).toEqual([
    [1, 2],
    [0, 3],
    [0, 0],
  ]);

  expect(await press("release")).toBe("kubectl set image deployment/web web=kubarium/web:2.0");
  expect(labels().slice(0, 3)).toEqual(["Remove preStop", "Roll back to 1.0", "Release 3.0"]);
  expect(await press("release-broken")).toBe("kubectl set image deployment/web web=kubarium/web:broken");
  expect(groups()).toEqual(["2.0 3", "broken 1"]);
  expect(labels()).toEqual(["Roll back to 2.0"]);
  expect(buttons().find(({ id }) => id === "release")?.labels).toEqual(["Release 3.0"]);
  expect(await press("roll-back")).toBe("kubectl rollout undo deployment/web --to-revision=2");
  expect(await press("roll-back")).toBe("kubectl rollout undo deployment/web --to-revision=1");
  expect(workload().images).toEqual(["kubarium/web:1.0"]);

  await press("toggle-pre-stop", 0);
  expect(groups()[0]).toBe("old 3");
  await pass(40);
  expect(currentScene()!.traffic.failures ?? 0).toBe(failures);
  await press("release");
  expect(currentScene()!.traffic.failures).toBeGreaterThan(failures);
  expect(buttons()[0]?.labels).toEqual(["Add preStop"]);
  expect(commandOf("toggle-pre-stop")).toContain('"lifecycle":{"preStop":{"sleep":{"seconds":5}}}');

  expect(await press("toggle-autoscaler", 1)).toBe(
    "kubectl autoscale deployment/web --min=3 --max=10 --cpu=50%",
  );
  expect(workload().autoscaler).toMatchObject({ min: 3, cpu: { target: 50 } });
  await press("toggle-autoscaler", 1);
  expect(workload().autoscaler).toBeUndefined();

  const scene = currentScene()!;
  const scaled = { ...scene, workloads: { [WEB]: { ...workload(), want: 12 } } };
  expect(commandOf("toggle-autoscaler", { ...contextOf(ENTITY), scene: scaled })).toContain(
    "--min=3 --max=12 ",
  );
}, 60_000);

it("asks for the next version of an image that it does not know", async () => {
  await startSession({ ...PAGE_CLUSTER, masters: 1 });
  const created = runLine("test", "kubectl create deployment own --image=nginx:1.27");
  await vi.waitFor(async () => {
    await pass(1);
    expect(workload("Deployment/default/own")).toBeDefined();
  });
  await created;
  expect(buttons("Deployment/default/own").map(({ id, action }) => `${id} ${action.id}`)).toEqual([
    "release set-image",
    "toggle-autoscaler toggle-autoscaler",
  ]);
});
