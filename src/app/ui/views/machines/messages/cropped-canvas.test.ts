import { expect, it } from "vitest";
import { rect } from "../../shared/kit/geometry";
import { boundsOf, createCanvasRegion, SHRINK_MS } from "./cropped-canvas";

const STAGE = { w: 1010, h: 500 };

it("bounds routes as the camera shows them, with a margin", () => {
  const routes = [
    [10, 50, 30, 50],
    [20, 70, 20, 40],
  ].map((points) => ({ points, length: 0 }));
  expect(boundsOf(routes, [100, 200, 2], 5)).toEqual(rect(115, 275, 50, 70));
});

it.each([
  ["rounds outwards", rect(25, 45, 30, 10), rect(20, 40, 40, 20)],
  ["stays within the stage", rect(-50, 490, 2000, 90), rect(0, 480, 1010, 20)],
  ["is not empty for a drawing outside the stage", rect(-90, 900, 10, 10), rect(0, 480, 1, 20)],
])("the region %s", (_, needed, region) => expect(createCanvasRegion(STAGE)(needed, 0)).toEqual(region));

it("grows the region at once, and shrinks it to what was recently needed", () => {
  const regionFor = createCanvasRegion(STAGE);
  const [left, right, both] = [rect(0, 0, 20, 20), rect(80, 0, 20, 20), rect(0, 0, 100, 20)];
  expect(regionFor(left, 0)).toEqual(left);
  expect(regionFor(right, 1)).toEqual(both);
  expect(regionFor(left, SHRINK_MS)).toEqual(both);
  expect(regionFor(left, 2 * SHRINK_MS)).toEqual(left);
});
