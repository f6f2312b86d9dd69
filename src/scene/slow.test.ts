import { expect, it } from "vitest";
import { SECOND } from "../machine/kernel/time";
import { ClusterHarness } from "../testing/harness/cluster-harness";
import { SceneBuilder } from "./scene-builder";

it("reports write latency while the leader's disk is slow", () => {
  const world = new ClusterHarness();
  const builder = new SceneBuilder(world.cluster);
  const leader =
    Object.values(builder.snapshot().hosts).find((host) => host.etcd?.role === "leader")?.id ?? "";
  expect(builder.snapshot().health.writeTime).toBeUndefined();

  // An fsync takes a few milliseconds.
  world.do({ type: "slow-disk", host: leader, factor: 100 });
  world.run(15 * SECOND);
  const { hosts, health } = builder.snapshot();
  expect(hosts[leader]?.diskSlowdown).toBe(100);
  expect(health.writeTime).toBeGreaterThanOrEqual(100_000);

  world.do({ type: "slow-disk", host: leader, factor: 1 });
  world.run(60 * SECOND);
  expect(builder.snapshot().health.writeTime).toBeUndefined();
  expect(builder.snapshot().hosts[leader]?.diskSlowdown).toBeUndefined();
});
