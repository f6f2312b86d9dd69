import { beforeEach, describe, expect, it } from "vitest";
import { compareText } from "../../../shared/text/compare";
import { nodes } from "../../api/kinds/node";
import { pods } from "../../api/kinds/pod";
import type { Event, Pod, Taint, Toleration } from "../../api/types";
import { fakeWorld } from "../../../testing/harness/fake-world";
import { makeNode, makePod } from "../../../testing/harness/scheduling";
import { runControllers } from "../../../testing/harness/run-controllers";
import { allowedStay, taintEvictionController, type Stay } from "./taint-eviction";

const DOWN: Taint = { key: "down", effect: "NoExecute" };
const GONE: Taint = { key: "gone", effect: "NoExecute" };
const tolerate = (key: string, tolerationSeconds?: number): Toleration =>
  tolerationSeconds === undefined
    ? { key, operator: "Exists", effect: "NoExecute" }
    : { key, operator: "Exists", effect: "NoExecute", tolerationSeconds };

it.each<[string, Taint[], Toleration[], Stay]>([
  ["no toleration", [DOWN], [], "not-at-all"],
  ["an unlimited toleration", [DOWN], [tolerate("down")], "forever"],
  ["tolerationSeconds", [DOWN], [tolerate("down", 300)], { seconds: 300 }],
  [
    "several matching tolerations",
    [DOWN, GONE],
    [tolerate("down", 300), tolerate("gone", 20)],
    { seconds: 20 },
  ],
  ["an unrelated toleration", [DOWN], [tolerate("down", 300), tolerate("gone", 20)], { seconds: 300 }],
  ["one of two taints", [DOWN, GONE], [tolerate("down", 300)], "not-at-all"],
  ["two tolerations for one taint", [DOWN], [tolerate("down"), tolerate("down", 5)], "forever"],
  ["negative tolerationSeconds", [DOWN], [tolerate("down", -3)], { seconds: 0 }],
])("toleration time with %s", (_, taints, tolerations, stay) => {
  expect(allowedStay(taints, tolerations)).toEqual(stay);
});

describe("the controller", () => {
  let world: ReturnType<typeof fakeWorld>;

  beforeEach(() => {
    world = fakeWorld();
    runControllers(world, [taintEvictionController]);
    world.api.create(nodes, makeNode("a"));
    world.run(1);
  });

  const pod = (name: string, tolerations: Toleration[] = []) =>
    void world.api.create(pods, makePod(name, { node: "a", spec: { tolerations } }));
  const taint = (...taints: Taint[]) =>
    world.api.change("nodes", "", "a", (node) => ({ ...node, spec: { ...node.spec, taints } }));
  const leaving = (): string[] =>
    world.api
      .all<Pod>("pods")
      .filter((p) => p.metadata.deletionTimestamp !== undefined)
      .map((p) => p.metadata.name);
  const messages = (): (string | undefined)[] => world.api.all<Event>("events").map((e) => e.message);

  it("evicts each pod when its toleration expires", () => {
    pod("now");
    pod("later", [tolerate("down", 300)]);
    pod("never", [tolerate("down")]);
    taint(DOWN);
    world.run(1);
    expect(leaving()).toEqual(["now"]);
    world.run(298);
    expect(leaving()).toEqual(["now"]);
    world.run(2);
    expect(leaving().toSorted(compareText)).toEqual(["later", "now"]);
    expect(messages()).toEqual([
      "Marking for deletion Pod default/now",
      "Marking for deletion Pod default/later",
    ]);
    expect(world.api.get("pods", "default", "later").status.conditions).toMatchObject([
      { type: "DisruptionTarget", status: "True", reason: "DeletionByTaintManager" },
    ]);
  });

  it("cancels the eviction when the taint is removed", () => {
    pod("p", [tolerate("down", 300)]);
    taint(DOWN);
    world.run(100);
    taint();
    world.run(300);
    expect(leaving()).toEqual([]);
    expect(messages()).toEqual(["Cancelling deletion of Pod default/p"]);
  });

  it("keeps the original deadline when another taint is added", () => {
    pod("p", [tolerate("down", 300), tolerate("gone", 300)]);
    taint(DOWN);
    world.run(100);
    taint(DOWN, GONE);
    world.run(201);
    expect(leaving()).toEqual(["p"]);
  });

  it("evicts pods that are bound to an already tainted node", () => {
    taint(DOWN);
    world.run(1);
    pod("p", [tolerate("down", 10)]);
    world.run(9);
    expect(leaving()).toEqual([]);
    world.run(2);
    expect(leaving()).toEqual(["p"]);
  });

  it("ignores other effects", () => {
    pod("p");
    taint({ key: "down", effect: "NoSchedule" });
    world.run(5);
    expect(leaving()).toEqual([]);
  });

  it("retries on failure, and evicts only once", () => {
    let refused = 0;
    world.api.refuse = (request) => {
      if (request.method !== "DELETE" || refused >= 2) return undefined;
      refused++;
      return { kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure", code: 500, message: "no" };
    };
    pod("p");
    taint(DOWN);
    world.run(2);
    taint(DOWN, GONE);
    world.run(2);
    expect(leaving()).toEqual(["p"]);
    const deletions = world.api.requests.filter((r) => r.method === "DELETE");
    expect(deletions).toHaveLength(3);
  });
});
