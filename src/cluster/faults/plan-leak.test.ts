import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { podDetailOf } from "../../scene/pod/pod-detail";
import { SceneBuilder } from "../../scene/scene-builder";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { Cluster } from "../cluster";
import type { Command } from "../commands";

const MIB = 2 ** 20;
const POD = { namespace: "default", name: "p" };
const LEAK = { type: "leak-memory", namespace: "default", pod: "p", container: "app" } as const;

function leakingPod(resources: object) {
  const machines = [{ name: "small", role: "worker", memory: "1Gi" }] as const;
  const world = new ClusterHarness({ masters: 1, workers: 1, machines, workload: "none" }, { rounds: true });
  const containers = [
    { name: "app", image: "kubarium/web:1.0", resources },
    { name: "other", image: "nginx" },
  ];
  const body = { metadata: { name: "p" }, spec: { containers } };
  world.request({ method: "POST", path: "/api/v1/namespaces/default/pods", body });
  world.run(30 * SECOND);
  const pod = () => podDetailOf(world.cluster, POD)!;
  const scene = new SceneBuilder(world.cluster);
  scene.snapshot();
  const before = pod().containers.map(({ memory }) => memory.used ?? 0);
  world.do(LEAK);
  return { world, pod, scene, before };
}

it("grows one container by 10Mi per second until its limit, and ends with the restart", () => {
  const { world, pod, scene, before } = leakingPod({ limits: { memory: "256Mi" } });
  const [app = 0, other = 0] = before;
  world.run(5.5 * SECOND);
  expect(pod().containers).toMatchObject([
    { isLeaking: true, memory: { used: app + 50 * MIB } },
    { isLeaking: false, memory: { used: other } },
  ]);
  scene.snapshot();
  const { until } = scene.outlook();
  world.run(90 * SECOND);
  expect(pod().containers).toMatchObject([
    { isLeaking: false, memory: { used: app }, restarts: 1, exits: [{ at: until, code: 137, cause: "oom" }] },
    { restarts: 0 },
  ]);
  expect(Cluster.replay(world.cluster.history, world.now).hash()).toBe(world.cluster.hash());
});

it("fills the node without a limit, until the kubelet evicts the pod", () => {
  const { world, pod, scene } = leakingPod({});
  world.run(120 * SECOND);
  expect(pod().failure).toContain("The node was low on resource: memory");
  expect(pod().containers[0]).toMatchObject({ isLeaking: false, exits: [{ cause: "eviction" }] });
  expect(scene.snapshot().captions.filter(({ key }) => /leak|ended|died/.test(key))).toMatchObject([
    { key: "you-leaked-memory", values: { pod: "p" } },
    { key: "pods-ended", values: { pods: ["p"], host: "small", because: "memory" } },
  ]);
});

it("rejects a second leak and an unknown container", () => {
  const { cluster } = leakingPod({}).world;
  const rejects = (command: Command, error: string): void =>
    expect(cluster.apply(command)).toEqual({ ok: false, error });
  rejects(LEAK, "default/p already leaks memory");
  rejects({ ...LEAK, container: "none" }, "default/p has no running container");
});
