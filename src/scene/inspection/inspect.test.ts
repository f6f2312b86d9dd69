import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { KubectlStation } from "../../testing/harness/kubectl";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { inspect } from "./inspect";

it("explains skipped checks for stand-ins, but not for modelled programs", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const station = new KubectlStation(world);
  station.run("run shop --image=ghcr.io/acme/shop:1");
  station.run("run web --image=nginx:1.27");
  world.run(40 * SECOND);
  const { cluster } = world;
  cluster.recorded.refresh();
  const explanationOf = (name: string) =>
    inspect(cluster, { kind: "pod", uid: cluster.recorded.pods.get(`default/${name}`)?.metadata.uid ?? "" })
      .says;
  expect(explanationOf("shop")).toMatchObject([{ key: "stand-in" }]);
  expect(explanationOf("web")).toBeUndefined();
});
