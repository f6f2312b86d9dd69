import { expect, it } from "vitest";
import type { InsidePlace } from "../../shared/contracts/components";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { lookInside } from "./inside";

function inside(world: ClusterHarness, loop: string, more: Partial<InsidePlace> = {}) {
  const view = lookInside(world.cluster, {
    component: "kube-controller-manager",
    loop: `${loop}-controller`,
    ...more,
  });
  if (view?.picture.kind !== "controller") throw new Error("no controller");
  return { ...view, ...view.picture };
}

const create = (world: ClusterHarness, path: string, body: object) =>
  world.request({ method: "POST", path, body });

it("shows each loop's inputs and requests for a scale-up, even after its process died", () => {
  const world = new ClusterHarness({}, { rounds: true });
  world.scale("web", 4);
  world.run(10 * SECOND);
  const { sync, host } = inside(world, "replicaset");
  expect(sync).toMatchObject({
    change: { kind: "ReplicaSet", type: "changed" },
    copies: [{ fields: [{ name: "replicas", was: "3", value: "4" }] }],
    memberCount: 3,
    counts: { want: 4, have: 3 },
  });
  expect(sync?.acts[0]).toMatchObject({ line: "POST /pods", status: 201 });
  expect(inside(world, "deployment").sync).toMatchObject({
    counts: { want: 4, have: 3 },
    members: [{ replicas: 3 }],
  });
  expect(inside(world, "endpointslice").sync?.counts).toEqual({ of: "addresses", want: 4, have: 3 });
  const { sync: balancer } = inside(world, "service-lb", { component: "cloud-controller-manager" });
  expect(balancer?.acts.some(({ isCloud }) => isCloud)).toBe(true);
  world.do({ type: "power-off", host });
  expect(inside(world, "replicaset", { host }).sync).toEqual(sync);
});

it("shows backoff after a rejected write, an unreachable node, and a stale cache", () => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  create(world, "/api/v1/namespaces/default/resourcequotas", {
    metadata: { name: "small" },
    spec: { hard: { pods: "3" } },
  });
  world.run(SECOND);
  world.scale("web", 4);
  world.run(5 * SECOND);
  const { sync, backoff, stale } = inside(world, "replicaset");
  expect([sync?.acts[0]?.status, sync?.retryAfter, backoff.length, stale]).toEqual([403, 5000, 1, undefined]);

  world.do({ type: "cut", a: "worker-2", b: "*", direction: "both" });
  world.run(30 * SECOND);
  expect(inside(world, "node-lifecycle").sync).toMatchObject({
    name: "worker-2",
    silence: { limit: 50 },
    acts: [],
  });
  world.run(40 * SECOND);
  expect(inside(world, "node-lifecycle").sync?.acts[0]?.line).toBe("PUT /nodes/status");
  const staleOn = (host: string) => lookInside(world.cluster, { component: "kube-proxy", host })?.stale;
  expect(staleOn("worker-1")).toBeUndefined();
  expect(staleOn("worker-2")?.missed).toBeGreaterThan(0);
});

it.each([0.01, 5])("keeps the round of a scale-up when no-op commands follow after %f s", (pause) => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  const since = world.now;
  const scale = "kubectl scale deployment web --replicas=5";
  for (const [index, line] of [scale, scale, "kubectl get pods"].entries()) {
    world.do({ type: "shell", id: `line-${index}`, session: `tab-${index}`, line, width: 80 });
    world.run(pause * SECOND);
  }
  world.run(5 * SECOND);
  for (const loop of ["deployment", "replicaset"]) {
    expect(inside(world, loop, { since }).sync?.counts).toMatchObject({ want: 5, have: 3 });
    expect(inside(world, loop, { since: world.now }).sync).toBeUndefined();
  }
});

it.each(["endpoints", "endpointslice"])(
  "lists the addresses that the %s controller adds and removes",
  (loop) => {
    const world = new ClusterHarness({ masters: 1 }, { rounds: true });
    const ip = expect.stringMatching(/^10\.\d+\.\d+\.\d+$/);
    for (const [replicas, change] of [
      [4, "added"],
      [3, "removed"],
    ] as const) {
      world.scale("web", replicas);
      world.run(10 * SECOND);
      const kept = { ip, change: "kept" };
      expect(inside(world, loop).sync?.addresses).toMatchObject({
        total: 4,
        sample: [{ ip, change }, kept, kept, kept],
      });
    }
  },
);

it("shows the successful retry of a round that lost a write conflict", () => {
  const world = new ClusterHarness({ masters: 1 }, { rounds: true });
  const since = world.cluster.kernel.now;
  world.do({ type: "add-worker" });
  world.run(60 * SECOND);
  const { sync, rounds } = inside(world, "cloud-node", { component: "cloud-controller-manager", since });
  expect(rounds.some(({ name, hasFailed }) => name === "worker-4" && hasFailed)).toBe(true);
  expect(sync).toMatchObject({ name: "worker-4", retryAfter: undefined });
});

it("compares a frozen controller's cache with etcd, until its watch catches up", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1 }, { rounds: true });
  const fault = {
    type: "fault",
    fault: "process-frozen",
    target: "master-1/kube-controller-manager",
  } as const;
  const replicas = (value: string) => ({ name: "web", fields: [{ name: "replicas", value }, {}] });
  world.do({ ...fault, on: true });
  world.scale("web", 5);
  world.run(3 * SECOND);
  expect(inside(world, "deployment").informer).toMatchObject({
    kind: "Deployment",
    missed: { stored: replicas("5"), cached: replicas("3") },
  });
  expect(inside(world, "replicaset").informer).toEqual({ kind: "ReplicaSet", lists: 1, missed: undefined });
  world.do({ ...fault, on: false });
  world.run(3 * SECOND);
  expect(inside(world, "deployment")).toMatchObject({
    informer: { lists: 1, missed: undefined },
    sync: { copies: [{ fields: [{ was: "3", value: "5" }, {}] }] },
  });
});
