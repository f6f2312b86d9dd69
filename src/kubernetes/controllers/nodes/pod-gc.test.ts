import { expect, it } from "vitest";
import { nodes } from "../../api/kinds/node";
import { pods } from "../../api/kinds/pod";
import type { Node, Pod, Taint } from "../../api/types";
import { fakeWorld } from "../../../testing/harness/fake-world";
import { runControllers } from "../../../testing/harness/run-controllers";
import { makeNode, makePod } from "../../../testing/harness/scheduling";
import { TRACKING } from "../../api/objects/job-tracking";
import { podGarbageCollector } from "./pod-gc";

const OUT_OF_SERVICE: Taint = { key: "node.kubernetes.io/out-of-service", effect: "NoSchedule" };
const GONE = ["DisruptionTarget: PodGC: node no longer exists"];

it.each<[string, Node[], string | undefined, string[]]>([
  ["that never had a node", [], undefined, []],
  [
    "whose node is out of service",
    [makeNode("a", { spec: { taints: [OUT_OF_SERVICE] }, status: { conditions: [] } })],
    "a",
    [],
  ],
  ["whose node is gone", [], "a", GONE],
])("marks a deleted pod %s as Failed, so that its controller can count it", (_, known, node, expected) => {
  const world = fakeWorld();
  runControllers(world, [podGarbageCollector]);
  for (const one of known) world.api.create(nodes, one);
  const parts = node === undefined ? {} : { node };
  world.api.create(pods, makePod("p", { ...parts, metadata: { finalizers: [TRACKING] } }));
  world.api.delete("pods", "default", "p");
  world.run(90);
  const { status } = world.api.get<Pod>("pods", "default", "p")!;
  expect(status.phase).toBe("Failed");
  expect((status.conditions ?? []).map(({ type, message }) => `${type}: ${message}`)).toEqual(expected);
});
