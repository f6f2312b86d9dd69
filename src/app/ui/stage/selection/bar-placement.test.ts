import { expect, it } from "vitest";
import { placeBar } from "./bar-placement";

const AROUND = { x: 0, y: 0, w: 1000, h: 600 };
const BAR = { w: 300, h: 40 };
const box = (x: number, y: number, w = 110, h = 60) => ({ x, y, w, h, worth: 1 });
/** The label at the left of a pod. */
const label = (x: number, y: number) => ({ ...box(x, y, 90), worth: 3 });

it.each([
  ["below a pod", box(200, 100), [], { x: 200, y: 170 }],
  ["inside a wide pod, beside its name", box(200, 100, 420), [], { x: 310, y: 110 }],
  ["above a pod if the space below is taken", box(200, 300), [box(200, 370)], { x: 200, y: 250 }],
  ["below the obstacles that surround a pod", box(200, 300), [box(0, 0, 1000, 440)], { x: 210, y: 442 }],
  ["in a machine, below its pods", box(200, 100, 400, 400), [box(200, 100, 400)], { x: 290, y: 280 }],
  ["within the screen at its right edge", box(950, 100), [], { x: 690, y: 170 }],
  ["above a pod at the bottom of the screen", box(200, 540), [], { x: 200, y: 490 }],
] as const)("places the bar %s", (_where, anchor, others, place) => {
  expect(placeBar(anchor, BAR, AROUND, [...others, label(anchor.x, anchor.y)])).toEqual(place);
});

it("stays on screen in a small viewport", () => {
  const { x, y } = placeBar(box(5, 5), BAR, { x: 0, y: 0, w: 320, h: 200 }, [box(5, 70)]);
  expect(x).toBeGreaterThanOrEqual(0);
  expect(x + BAR.w).toBeLessThanOrEqual(320);
  expect(y + BAR.h).toBeLessThanOrEqual(200);
});

it("fits between two neighbours instead of covering either", () => {
  const neighbours = [box(0, 0, 1000, 360), box(0, 360, 290, 240), box(620, 360, 380, 240)];
  const { x, y } = placeBar(box(400, 300), BAR, AROUND, neighbours);
  expect(x).toBeGreaterThanOrEqual(290);
  expect(x + BAR.w).toBeLessThanOrEqual(620);
  expect(y).toBeGreaterThanOrEqual(360);
});

it("keeps the bar's position if another is only slightly better", () => {
  const [anchor, last] = [box(200, 300), { x: 200, y: 370 }];
  expect(placeBar(anchor, BAR, AROUND, [box(490, 370, 20)], last)).toEqual(last);
  expect(placeBar(anchor, BAR, AROUND, [box(200, 370)], last)).not.toEqual(last);
});
