import { expect, it } from "vitest";
import type { Component } from "../../shared/contracts/components";
import type { FaultName } from "../../shared/contracts/faults";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { lookInside } from "./inside";

function opened(masters: number) {
  const world = new ClusterHarness({ masters, workers: 2 }, { rounds: true });
  return {
    world,
    set: (fault: FaultName, target: string, on = true) => world.do({ type: "fault", fault, target, on }),
    look: (host: string, component: Component) => lookInside(world.cluster, { host, component }),
  };
}

it("shows a frozen scheduler's stale cache and growing backlog", () => {
  const { world, set, look } = opened(1);
  set("process-frozen", "master-1/kube-scheduler");
  for (const count of [1, 3]) {
    world.scale("web", 3 + count);
    world.run(3 * SECOND);
    const view = look("master-1", "kube-scheduler");
    expect(view?.backlog?.kinds).toContainEqual({ label: "ADDED pods", count });
    expect(view?.stale?.missed).toBeGreaterThanOrEqual(count);
  }
  set("process-frozen", "master-1/kube-scheduler", false);
  world.run(SECOND);
  expect(look("master-1", "kube-scheduler")).toMatchObject({
    isFrozen: false,
    backlog: undefined,
    stale: undefined,
  });
});

it("lists only the faults that affect each component", () => {
  const { world, set, look } = opened(3);
  set("process-frozen", "worker-1/containerd");
  set("machine-frozen", "master-3");
  world.do({ type: "slow-disk", host: "master-1", factor: 50 });
  world.do({ type: "set-link", a: "worker-2", b: "*", delay: 1000, lossPpm: 0 });
  world.run(20 * SECOND);
  expect(look("worker-1", "kubelet")).toMatchObject({
    isFrozen: false,
    backlog: { process: "containerd" },
    faults: [],
  });
  expect(look("worker-1", "containerd")?.isFrozen).toBe(true);
  expect(look("worker-2", "kubelet")?.faults).toEqual(["slow-link"]);
  expect(look("master-3", "etcd")?.backlog?.revisionsBehind).toBeGreaterThan(0);
  expect(look("master-1", "etcd")?.faults).toEqual(["slow-disk"]);
});
