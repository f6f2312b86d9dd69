import { expect, it } from "vitest";
import type { NodeView } from "../../../../scene/model/hosts";
import type { PodView } from "../../../../scene/model/pods";
import type { Scene } from "../../../../scene/model/scene";
import { isCapacityRelevant } from "./capacity";
import { fromSnapshot } from "../scene/indexed-scene";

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
