import { expect, it } from "vitest";
import type { NodeView } from "../../scene/model/hosts";
import type { PodView } from "../../scene/model/pods";
import { capacityText, requestsText } from "./placement";

const GIB = 2 ** 30;

// The casts below omit the members that the tested functions do not read.
it("rounds a worker's total up", () => {
  const node = {
    cpuRequestedMilli: 3150,
    cpuAllocatableMilli: 4000,
    memoryRequestedBytes: 1,
    memoryAllocatableBytes: 8 * GIB,
  } as NodeView;
  expect([capacityText(node, "cpu"), capacityText(node, "memory")]).toEqual(["3.15 of 4", "0.1 of 8 Gi"]);
  expect(capacityText(node, "cpu", true)).toBe("3.2/4");
});

it("names only the resources that a pod requests", () => {
  expect(requestsText({ cpuMilli: 500, memoryBytes: 1.5 * GIB } as PodView)).toBe("0.5 CPU · 1.5Gi");
  expect(requestsText({ cpuMilli: 0, memoryBytes: GIB / 16 } as PodView)).toBe("64Mi");
});
