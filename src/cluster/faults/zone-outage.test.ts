import { expect, it } from "vitest";
import { machinesOf } from "../../testing/harness/swarm/actions";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

it("powers off a zone's machines, and lasts until all are powered on again", () => {
  const world = new ClusterHarness({ masters: 1, workload: "none" });
  const { cluster } = world;
  const zone = (target: string, on: boolean): void =>
    world.do({ type: "fault", fault: "zone-outage", target, on });
  const poweredOff = (): string[] =>
    machinesOf(cluster).flatMap(({ name, powered }) => (powered ? [] : name));
  expect(() => zone("moon", true)).toThrow("available zones: zone-a, zone-b");
  world.patch("/api/v1/nodes/worker-3", {
    metadata: { labels: { "topology.kubernetes.io/zone": "zone-a" } },
  });
  zone("zone-a", true);
  expect(poweredOff()).toEqual(["master-1", "worker-1", "worker-3"]);
  zone("zone-a", false);
  expect(poweredOff()).toEqual([]);
  zone("zone-a", true);
  for (const host of poweredOff()) {
    expect(cluster.kernel.faults.active).toHaveLength(1);
    world.do({ type: "power-on", host });
  }
  expect(cluster.kernel.faults.active).toEqual([]);
});
