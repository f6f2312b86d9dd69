/** The toolbar of a node's kube-proxy. */
import { expect, it, vi } from "vitest";
import { mainActions, perform } from "../core/actions/registry";
import { currentScene, DEFAULT_CONFIG } from "../core/scene/cluster-store";
import { startSession } from "../core/session/stage";
import { clusterNow, passWallTime } from "./same-thread";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const proxyOn = (node: string): string | undefined =>
  [...clusterNow()!.recorded.pods.values()].find(
    ({ metadata, spec }) => metadata.labels?.["k8s-app"] === "kube-proxy" && spec.nodeName === node,
  )?.metadata.uid;

it("says that Stop affects all nodes, and restarts kube-proxy on one node", async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 2, workload: "none" });
  const context = { scene: currentScene(), entity: { kind: "process", id: "worker-1/kube-proxy" } } as const;
  const toolbar = new Map(mainActions(context).map((action) => [action.main?.(context), action]));
  expect([...toolbar.keys()]).toEqual(expect.arrayContaining(["Restart", "Stop on all nodes"]));
  const [first, second] = [proxyOn("worker-1"), proxyOn("worker-2")];
  perform(toolbar.get("Restart")!, context);
  for (let wait = 0; wait < 60 && (proxyOn("worker-1") ?? first) === first; wait++) await passWallTime(1000);
  expect(proxyOn("worker-1") ?? first).not.toBe(first);
  expect(proxyOn("worker-2")).toBe(second);
});
