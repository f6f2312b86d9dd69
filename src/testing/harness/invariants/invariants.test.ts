import { describe, expect, it } from "vitest";
import type { Pod } from "../../../kubernetes/api/types";
import { Future } from "../../../machine/kernel/future";
import { SECOND } from "../../../machine/kernel/time";
import { ClusterHarness } from "../cluster-harness";
import { sendWriteProbe } from "./acknowledged-writes";
import { Invariants } from "./invariants";

/** Advances time while checking the invariants. */
function watch(world: ClusterHarness, invariants: Invariants, seconds: number): void {
  for (let i = 0; i < seconds * 20; i++) {
    world.run(SECOND / 20);
    invariants.check();
  }
}

const broken = (invariants: Invariants): Set<string> =>
  new Set(invariants.violations.map((v) => v.invariant));

/** Power-cycles all masters at the same time. */
function blackout(world: ClusterHarness, invariants: Invariants): void {
  const masters = ["master-1", "master-2", "master-3"];
  for (const host of masters) world.do({ type: "power-off", host });
  watch(world, invariants, 1);
  for (const host of masters) world.do({ type: "power-on", host });
  watch(world, invariants, 60);
}

describe("Invariants", () => {
  it("report no violation when all masters of a correct cluster lose power", () => {
    const world = new ClusterHarness();
    const invariants = new Invariants(world.cluster);
    world.scale("web", 5);
    watch(world, invariants, 20);
    sendWriteProbe(world.cluster);
    watch(world, invariants, 1);
    blackout(world, invariants);
    expect(invariants.violations).toEqual([]);
  });

  it("catch an fsync that succeeds without persisting data", () => {
    const world = new ClusterHarness();
    const { kernel } = world.cluster;
    for (const host of kernel.network.hosts.values()) {
      if (host.kind !== "master") continue;
      // Injected bug: fsync succeeds without persisting anything.
      host.disk.fsync = () => {
        const done = new Future<void>(kernel);
        kernel.schedule(1000, (f: Future<void>) => f.resolve(), done);
        return done;
      };
    }
    const invariants = new Invariants(world.cluster);
    world.scale("web", 5);
    watch(world, invariants, 20);
    sendWriteProbe(world.cluster);
    watch(world, invariants, 1);
    blackout(world, invariants);
    expect(broken(invariants)).toContain("no committed entry is lost");
    expect(broken(invariants)).toContain("no acknowledged write is lost");
  });

  it("catch a pod that is bound a second time", () => {
    const world = new ClusterHarness();
    const invariants = new Invariants(world.cluster);
    invariants.check();
    const { pods } = world.cluster.recorded;
    const pod = [...pods.values()].find((p) => p.metadata.labels?.["app"] === "web") as Pod;
    const moved = { ...pod, spec: { ...pod.spec, nodeName: "worker-9" } };
    const values = pods.values.bind(pods);
    pods.values = () => [...values()].map((p) => (p === pod ? moved : p)).values();
    world.scale("web", 4);
    invariants.check();
    expect(broken(invariants)).toContain("no pod is bound twice");
  });
});
