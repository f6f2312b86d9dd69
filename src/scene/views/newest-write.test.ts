import { expect, it } from "vitest";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { etcdView } from "./etcd-view";

const CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

const newestOn = ({ cluster }: ClusterHarness, host: string) =>
  etcdView(cluster.kernel.network.host(host))?.newest;

function create(world: ClusterHarness, name: string): void {
  const body = { apiVersion: "v1", kind: "ConfigMap", metadata: { name } };
  world.request({ method: "POST", path: CONFIG_MAPS, body });
  world.run(SECOND);
}

it("names each member's own newest write or deletion, and no heartbeat", () => {
  const world = new ClusterHarness({ workers: 1, workload: "none" });
  world.run(20 * SECOND);
  const before = newestOn(world, "master-2");
  expect(before).toBeDefined();
  for (const b of ["master-1", "master-3", "load-balancer"])
    world.cluster.apply({ type: "cut", a: "master-2", b, direction: "both" });
  // Wait until the cluster has reacted to the lost master.
  world.run(70 * SECOND);
  create(world, "first");
  create(world, "second");
  world.run(12 * SECOND);
  expect(newestOn(world, "master-1")).toEqual({ kind: "ConfigMap", name: "second" });
  expect(newestOn(world, "master-2")).toEqual(before);
  world.request({ method: "DELETE", path: `${CONFIG_MAPS}/first` });
  expect(newestOn(world, "master-1")?.name).toBe("first");
});

it("gives the same result after compaction, whether or not earlier frames were built", () => {
  const results = [true, false].map((isObserved) => {
    const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
    world.run(20 * SECOND);
    create(world, "only");
    for (let minute = 0; minute < 11; minute++) {
      world.run(MINUTE);
      if (isObserved) newestOn(world, "master-1");
    }
    return newestOn(world, "master-1");
  });
  const only = { kind: "ConfigMap", name: "only" };
  expect(results).toEqual([only, only]);
});
