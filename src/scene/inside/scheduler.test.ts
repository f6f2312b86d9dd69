import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { itSampled } from "../../testing/harness/soak";
import { lookInside } from "./inside";

function inside(world: ClusterHarness) {
  const picture = lookInside(world.cluster, { component: "kube-scheduler" })?.picture;
  if (picture?.kind !== "scheduler" || !picture.attempt) throw new Error("no attempt");
  return { ...picture.attempt, now: picture.queues };
}

function run(world: ClusterHarness, name: string, cpu: string, more = {}) {
  const containers = [{ name, image: "nginx", resources: { requests: { cpu } } }];
  const body = { metadata: { name }, spec: { containers, ...more } };
  world.request({ method: "POST", path: "/api/v1/namespaces/default/pods", body });
  world.run(SECOND);
  return inside(world);
}

itSampled([1], [2, 3])("shows scores that add up to the chosen node (seed %i)", (seed) => {
  const world = new ClusterHarness({ seed, workers: 2 * seed }, { rounds: true });
  for (const name of ["a", "b", "c"]) {
    const { feasible, dropped, chosen, binding } = run(world, name, `${300 * seed}m`);
    for (const { points, total } of feasible) expect(points.reduce((a, b) => a + b, 0)).toBe(total);
    const best = Math.max(...feasible.map(({ total }) => total));
    expect(feasible.find((node) => node.name === chosen)?.total).toBe(best);
    expect(dropped).toMatchObject([{ count: 3, areMasters: true, reason: "control-plane:NoSchedule" }]);
    expect(binding).toBe("written");
    const pod = world.request({ method: "GET", path: `/api/v1/namespaces/default/pods/${name}` });
    expect(pod).toMatchObject({ body: { spec: { nodeName: chosen } } });
  }
});

it("omits scores that are equal on all nodes", () => {
  const world = new ClusterHarness({ masters: 1, workers: 3 }, { rounds: true });
  run(world, "first", "2");
  const names = run(world, "second", "1").plugins.map(({ name }) => name);
  expect(names).toContain("NodeResourcesFit");
  expect(names).not.toContain("TaintToleration");
});

it("shows free capacity for an unschedulable pod, and the victims of a preemption", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1 }, { rounds: true });
  run(world, "first", "3");
  const { dropped, binding, now } = run(world, "second", "3");
  expect(dropped[0]).toMatchObject({ name: "worker-1", short: { of: "cpu", all: 4000 } });
  expect(dropped[0]?.short?.used).toBeGreaterThanOrEqual(3000);
  expect([binding, now?.unschedulable]).toEqual([undefined, { names: ["second"], count: 1 }]);
  const { preemption } = run(world, "urgent", "3", { priorityClassName: "system-cluster-critical" });
  expect(preemption).toEqual({ node: "worker-1", victims: ["first"] });
});
