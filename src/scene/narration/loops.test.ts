import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { inspect } from "../inspection/inspect";
import { leaderOf } from "./path";
import { SceneBuilder } from "../scene-builder";

it("reports the controller's comparison, and which controller deletes or evicts", () => {
  const world = new ClusterHarness({ masters: 1 });
  const builder = new SceneBuilder(world.cluster);
  const of = (key: string) => builder.snapshot().captions.findLast((caption) => caption.key === key);

  world.scale("web", 5);
  world.run(10 * SECOND);
  expect(of("pods-created")?.compared).toEqual({
    by: "replicaset-controller",
    key: expect.stringMatching(/^default\/web-\w+$/) as string,
    want: ["have", 5, "pod"],
    have: ["have", 3, "pod"],
    action: ["create", 2, "pod"],
  });

  // A status update is not a decision.
  expect(of("deployments-done")).toMatchObject({ values: { names: ["web"], wants: [5] } });
  expect(of("deployments-done")?.compared).toBeUndefined();

  world.scale("web", 4);
  world.run(3 * SECOND);
  expect(of("pods-deleted")).toMatchObject({
    values: { byYou: false, by: "replicaset-controller" },
    compared: { want: ["have", 4, "pod"], have: ["have", 5, "pod"], action: ["delete", 1, "pod"] },
  });

  const pod = [...world.cluster.recorded.pods.values()].find(
    ({ metadata }) => metadata.name.startsWith("web-") && metadata.deletionTimestamp === undefined,
  );
  const { name = "" } = pod?.metadata ?? {};
  const path = `/api/v1/namespaces/default/pods/${name}/eviction`;
  world.request({ method: "POST", path, body: { metadata: { name } } });
  world.run(3 * SECOND);
  expect(of("pods-moved-on")?.values).toMatchObject({ host: pod?.spec.nodeName });

  const [host = "", process = ""] = leaderOf(world.cluster, "kube-controller-manager")?.split("/") ?? [];
  const { loops = [] } = inspect(world.cluster, { kind: "process", host, process });
  expect(loops.find((loop) => loop.name === "replicaset-controller")).toMatchObject({
    queue: 0,
    last: { key: expect.stringMatching(/^default\/web-/) as string, want: ["have", 4, "pod"] },
  });
});
