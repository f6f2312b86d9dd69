import { describe, expect, it } from "vitest";
import { testStageGeometry } from "../testing/stage-geometry";
import { cloudWire, crosses, partitionedBy, controlWires, serviceWires } from "./wire-paths";
import { bottom, centreX, centreY } from "../../shared/kit/geometry";
import { controlLane } from "../layout/lanes";
import { processRect } from "../layout/layout";
import { slotRect } from "../layout/pod-places";

const layout = testStageGeometry();

describe("a stroke across the wires", () => {
  it("partitions a worker from all hosts", () => {
    const card = layout.hosts.get("worker-2");
    if (!card) throw new Error("no worker-2");
    const x = centreX(card);
    expect(partitionedBy(controlWires(layout), [x - 20, card.y - 9], [x + 20, card.y - 9])).toEqual([
      ["worker-2", "*"],
    ]);
  });

  it("partitions every pair on opposite sides of a cut in the rail", () => {
    const card = layout.hosts.get("master-2");
    if (!card) throw new Error("no master-2");
    const y = layout.busY.etcd;
    expect(partitionedBy(controlWires(layout), [card.x + 10, y - 9], [card.x + 10, y + 9])).toEqual([
      ["master-1", "master-2"],
      ["master-1", "master-3"],
    ]);
  });

  it("partitions a member from the others where the rail comes down to it", () => {
    const wires = controlWires(layout);
    const [x, y] = wires.find(({ id }) => id === "rail of master-2")!.points[0]!;
    expect(partitionedBy(wires, [x - 9, y - 9], [x + 9, y - 9])).toEqual([
      ["master-2", "master-1"],
      ["master-2", "master-3"],
    ]);
  });

  it("partitions nothing if it crosses no wire", () =>
    expect(partitionedBy(controlWires(layout), [5, 5], [60, 15])).toEqual([]));

  it.each([
    [[0, 0], [10, 10], [0, 10], [10, 0], true],
    [[0, 0], [1, 1], [0, 10], [10, 0], false],
  ] as const)("detects whether two segments intersect (case %#)", (a, b, c, d, expected) =>
    expect(crosses(a, b, c, d)).toBe(expected),
  );
});

it.each([
  [960, 541, 3],
  [620, 541, 3],
  [960, 335, 4],
  [960, 541, 12],
])(
  "in %i×%i, the wires of %i workers meet those of the masters only at the load balancer",
  (w, h, workers) => {
    const stage = testStageGeometry({ area: { w, h }, workers });
    const balancer = stage.hosts.get("load-balancer")!;
    const heights = (ids: readonly string[]) =>
      ids.flatMap((id) => {
        const lane = controlLane(stage, id);
        expect(lane.at(-1)).toEqual([centreX(balancer), centreY(balancer)]);
        return lane.slice(0, -1).map(([, y]) => y);
      });
    expect(Math.max(...heights(stage.masters))).toBeLessThan(balancer.y);
    expect(Math.min(...heights(stage.workers))).toBeGreaterThan(bottom(balancer));
  },
);

it("draws no lines to the pods of a Service that is not wired", () => {
  const shown = layout.shown.map((card) => ({ ...card, isWired: false }));
  const wires = serviceWires({ ...layout, shown }, () => [{ uid: "pod", node: "worker-2", slot: 0 }]);
  expect(wires.map(({ kind }) => kind)).toEqual(["users"]);
});

it("gives each wire a unique id", () => {
  const ids = controlWires(layout).map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
});

it("wires a Service to each pod, or once per machine when pods are drawn as squares", () => {
  const endpoints = () => [0, 1].map((slot) => ({ uid: `pod-${slot}`, node: "worker-2", slot }));
  const lines = (picture: typeof layout) =>
    serviceWires(picture, endpoints).filter(({ kind }) => kind === "endpoint");
  const few = testStageGeometry({}, { slots: 2 });
  const pods = [0, 1].map((slot) => slotRect(few, "worker-2", slot)!);
  expect(lines(few).map(({ points }) => points.at(-1))).toEqual(
    pods.map((pod) => [centreX(pod), bottom(pod)]),
  );
  expect(lines(testStageGeometry({}, { slots: 20 }))).toMatchObject([{ pods: ["pod-0", "pod-1"] }]);
});

it("leads the provider's line to the leading cloud controller, with a gap for each line that it crosses", () => {
  const gapsFrom = (master: string): number => cloudWire(layout, master)!.path!.split("M").length - 2;
  expect(layout.masters.map(gapsFrom)).toEqual([3, 2, 1]);
  const [x] = cloudWire(layout, "master-2")!.points[0]!;
  expect(x).toBeCloseTo(centreX(processRect(layout, "master-2", "cloud-controller-manager")!), -0.1);
});
