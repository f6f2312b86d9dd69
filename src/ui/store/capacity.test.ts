import { expect, it } from "vitest";
import { capacityText, requestsText } from "../../i18n/placement";
import type { NodeView } from "../../scene/model/hosts";
import type { PodView } from "../../scene/model/pods";
import type { Scene } from "../../scene/model/scene";
import { isCapacityRelevant } from "./capacity";
import { fromSnapshot } from "./indexed-scene";

const GIB = 2 ** 30;

// The casts below omit the members that the tested functions do not read.
const nodeWith = (cpuRequestedMilli: number, memoryRequestedBytes: number): NodeView =>
  ({
    cpuRequestedMilli,
    memoryRequestedBytes,
    cpuAllocatableMilli: 4000,
    memoryAllocatableBytes: 8 * GIB,
  }) as NodeView;

function isRelevant(node: NodeView, pod?: Partial<PodView>): boolean {
  const hosts = { w: { id: "w", kind: "worker", node } };
  const pods = pod && { p: { uid: "p", node: "", namespace: "default", status: "Pending", why: "", ...pod } };
  return isCapacityRelevant(fromSnapshot({ hosts, pods } as unknown as Scene));
}

it("shows the bars once a worker's CPU or memory is half requested", () => {
  const nodes = [nodeWith(1999, GIB), nodeWith(2000, GIB), nodeWith(0, 4 * GIB)];
  expect(nodes.map((node) => isRelevant(node))).toEqual([false, true, true]);
});

it("shows the bars for a user's pod that the scheduler rejected, and not for a new or gated one", () => {
  const why = "0/3 nodes are available";
  const pods = [{ why }, {}, { why, status: "SchedulingGated" }, { why, namespace: "kube-system" }];
  expect(pods.map((pod) => isRelevant(nodeWith(0, 0), pod))).toEqual([true, false, false, false]);
});

it("formats requests, and rounds a worker's total up", () => {
  const node = nodeWith(3150, 2 ** 20);
  expect([capacityText(node, "cpu"), capacityText(node, "memory")]).toEqual(["3.15 of 4", "0.1 of 8 Gi"]);
  expect(capacityText(node, "cpu", true)).toBe("3.2/4");
  expect(requestsText({ cpuMilli: 500, memoryBytes: 1.5 * GIB } as PodView)).toBe("0.5 CPU · 1.5Gi");
  expect(requestsText({ cpuMilli: 0, memoryBytes: GIB / 16 } as PodView)).toBe("64Mi");
});
