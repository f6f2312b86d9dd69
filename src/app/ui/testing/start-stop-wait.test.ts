/** The user's next action waits for their Stop or Start. */
import { beforeEach, expect, it, vi } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import type { Component } from "../../../shared/contracts/components";
import type { Command, ProcessView } from "../../worker/protocol/protocol";
import { scaleBy } from "../core/actions/scaling";
import { transitionText } from "../views/machines/cards/process-attributes";
import { currentScene, DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { runLine } from "../core/session/run-line";
import { startSession } from "../core/session/stage";
import { run, send } from "../core/session/session-transport";
import { goBack, goTo } from "../core/playback/time-navigation";
import { movesOf } from "../core/navigation/figure-address";
import { runMoves } from "../core/moves/moves";
import { clusterNow, clientsNow, passWallTime } from "./same-thread";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const NEXT: Command = { type: "set-traffic", requestsPerSecond: 0 };
const stop = (component: Component, host = "master-1"): Command => ({
  type: "stop-component",
  host,
  component,
});
const start = (component: Component, host = "master-1"): Command => ({
  type: "start-component",
  host,
  component,
});
const now = (): number => clusterNow()!.kernel.now;
const shown = (component: Component, host = "master-1"): ProcessView =>
  currentScene()!.hosts[host]!.processes.find(({ name }) => name === component)!;

async function waitOfNextAction(origin?: Parameters<typeof send>[1]): Promise<number> {
  const before = now();
  await send({ t: "command", command: NEXT }, origin);
  return now() - before;
}

beforeEach(async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 1, traffic: 0 });
  await send({ t: "pause" });
});

it.each([
  ["pause", 0],
  ["play", 0],
  ["play", 500],
] as const)("leaves the pods of two quick presses Pending: %s, %i ms after Stop", async (t, ms) => {
  await send({ t });
  await run(stop("kube-scheduler"));
  await passWallTime(ms);
  for (const by of [1, 1]) scaleBy(currentScene()!.workloads["Deployment/default/web"]!, by);
  await passWallTime(1000);
  expect(useCluster.getState().clock.playing).toBe(t === "play");
  await send({ t: "run-until", time: now() + 5 * SECOND });
  expect(Object.values(currentScene()!.pods).filter(({ node }) => node === "")).toHaveLength(2);
});

it.each<[Component, string]>([
  ["etcd", "master-1"],
  ["kube-apiserver", "master-1"],
  ["kube-controller-manager", "master-1"],
  ["kube-proxy", "worker-1"],
])("shows %s on %s as stopping and starting, until the next action", async (component, host) => {
  await run(stop(component, host));
  expect(transitionText(shown(component, host))).toBe("stopping…");
  expect(await waitOfNextAction()).toBeLessThan(SECOND);
  expect(shown(component, host)).toMatchObject({ alive: false, stopped: true });
  await run(start(component, host));
  expect(transitionText(shown(component, host))).toBe("starting…");
  expect(await waitOfNextAction()).toBeLessThan(5 * SECOND);
  expect(shown(component, host).alive).toBe(true);
  expect(transitionText(shown(component, host))).toBe("");
});

it("waits before a line that only reads", async () => {
  await run(stop("kube-apiserver"));
  expect((await runLine("test", "kubectl get pods")).code).toBe(1);
});

it("undoes to after the wait, and waits again after a rewind to the Stop", async () => {
  await run(stop("kube-scheduler"));
  const time = now();
  const wait = await waitOfNextAction();
  expect(wait).toBeGreaterThan(0);
  await goBack("undo");
  expect(now()).toBe(time + wait);
  expect(await waitOfNextAction()).toBe(0);
  await goTo({ done: 1, time });
  expect(await waitOfNextAction()).toBe(wait);
  await goTo({ done: 0, time });
  expect(await waitOfNextAction()).toBe(0);
});

it("waits once, for 60 s, if no kubelet ends the process", async () => {
  await runLine("test", "ssh master-1 systemctl stop kubelet");
  await run(stop("kube-scheduler"));
  expect([await waitOfNextAction(), await waitOfNextAction()]).toEqual([60 * SECOND, 0]);
});

it("does not wait for a Start that needs another component", async () => {
  for (const command of [stop("kube-proxy"), stop("kube-scheduler"), start("kube-proxy")]) await run(command);
  expect(await waitOfNextAction()).toBeLessThan(SECOND);
  for (const component of ["kubelet", "containerd"] as const) await run(stop(component, "worker-1"));
  await run(start("kubelet", "worker-1"));
  expect(await waitOfNextAction()).toBe(0);
});

it("does not call an orphaned kube-proxy stopping", async () => {
  await runLine("test", "kubectl -n kube-system delete daemonset kube-proxy --cascade=orphan");
  expect(transitionText(shown("kube-proxy", "worker-1"))).toBe("");
});

it.each(["script", "lesson"] as const)("keeps the timing of a %s", async (origin) => {
  await send({ t: "command", command: stop("kube-scheduler") }, origin);
  expect(await waitOfNextAction()).toBe(0);
  await run(stop("etcd"));
  expect(await waitOfNextAction(origin)).toBe(0);
});

const SCALE = "kubectl scale deployment web --replicas=4";
const pendingPods = async (): Promise<number> => {
  await send({ t: "run-until", time: now() + 5 * SECOND });
  return Object.values(currentScene()!.pods).filter(({ node }) => node === "").length;
};

it.each(["scale web to 4", `$ ${SCALE}`])("lets a figure's Stop take effect before `%s`", async (move) => {
  for (const text of ["stop kube-scheduler on master-1", move])
    expect((await runMoves(movesOf("button", text), {}, () => true)).failures).toEqual([]);
  expect(await pendingPods()).toBe(1);
});

it("lets a Stop take effect before a real client's request", async () => {
  await run(stop("kube-scheduler"));
  const path = "/apis/apps/v1/namespaces/default/deployments/web";
  const headers = { "content-type": "application/merge-patch+json" };
  const sink = { onResponse: vi.fn(), onItem: vi.fn(), onEnd: vi.fn() };
  clientsNow()!.open(1, { method: "PATCH", path, headers, body: { spec: { replicas: 4 } } }, sink);
  expect(await pendingPods()).toBe(1);
});
