import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { inspect } from "../inspection/inspect";
import type { Scene } from "../model/scene";
import { SceneBuilder } from "../scene-builder";

const sceneOf = (world: ClusterHarness): Scene => new SceneBuilder(world.cluster).snapshot();

function createPod(world: ClusterHarness, name: string, spec: object): void {
  const body = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec };
  expect(world.request({ method: "POST", path: "/api/v1/namespaces/default/pods", body }).status).toBe(201);
  world.run(5 * SECOND);
}

const container = (name: string, cpu: string): object => ({
  name,
  image: "kubarium/web:1.0",
  resources: { requests: { cpu } },
});

it.each([true, false])("omits built-in taints and labels (cloud: %s)", (cloud) => {
  const world = new ClusterHarness({ masters: 1, cloud });
  world.patch("/api/v1/nodes/worker-1", { spec: { unschedulable: true } });
  world.do({ type: "power-off", host: "worker-2" });
  world.run(70 * SECOND);
  const { hosts } = sceneOf(world);
  expect(hosts["worker-2"]?.node?.taints).not.toEqual([]);
  expect(Object.values(hosts).flatMap(({ node }) => node?.chips ?? [])).toEqual([]);
});

it("lists a user's taints, then labels by key", () => {
  const world = new ClusterHarness({ masters: 1 });
  const labels = { "topology.kubernetes.io/zone": "attic", "node-role.kubernetes.io/db": "", disk: "ssd" };
  const taints = [{ key: "example.com/gpu", effect: "NoSchedule" }];
  world.patch("/api/v1/nodes/worker-1", { metadata: { labels }, spec: { taints } });
  expect(sceneOf(world).hosts["worker-1"]?.node?.chips).toEqual([
    { key: "example.com/gpu", value: "", effect: "NoSchedule" },
    { key: "disk", value: "ssd" },
    { key: "node-role.kubernetes.io/db", value: "" },
    { key: "topology.kubernetes.io/zone", value: "attic" },
  ]);
});

it("sums requests like the scheduler, and names the taint that rejects a pod", () => {
  const world = new ClusterHarness({ masters: 1 });
  const requested = (): number => sceneOf(world).hosts["worker-1"]?.node?.cpuRequestedMilli ?? 0;
  const before = requested();
  const sidecar = { ...container("sidecar", "200m"), restartPolicy: "Always" };
  const initContainers = [sidecar, container("init", "2")];
  createPod(world, "first", { nodeName: "worker-1", initContainers, containers: [container("app", "1")] });
  expect(requested() - before).toBe(2200);

  const taints = ["tolerated", "gpu"].map((key) => ({ key, effect: "NoSchedule" }));
  for (const node of ["worker-2", "worker-3"]) world.patch(`/api/v1/nodes/${node}`, { spec: { taints } });
  const tolerations = [{ key: "tolerated", operator: "Exists" }];
  createPod(world, "second", { tolerations, containers: [container("app", "2")] });
  const uid = Object.values(sceneOf(world).pods).find(({ name }) => name === "second")?.uid ?? "";
  const { verdicts } = inspect(world.cluster, { kind: "pod", uid }).why;
  expect(Object.fromEntries(verdicts.map((verdict) => [verdict.node, verdict]))).toMatchObject({
    "worker-1": { plugin: "NodeResourcesFit", reason: "Insufficient cpu" },
    "worker-2": { plugin: "TaintToleration", taint: "gpu" },
  });
});
