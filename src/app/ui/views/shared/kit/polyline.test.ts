import { expect, it } from "vitest";
import { rect } from "./geometry";
import { between, endAngle, progressOf, roundedPath, trimmed } from "./polyline";

const BOX = rect(0, 0, 100, 40);
const BENT = [
  [0, 0],
  [30, 0],
  [30, 10],
] as const;

it("joins the facing edges of two boxes", () => {
  expect(between(BOX, rect(140, 10, 50, 100)).join(" ")).toBe("100,25 140,25");
  expect(between(rect(40, 80, 100, 40), BOX).join(" ")).toBe("70,80 70,40");
  expect(between(BOX, rect(200, 80, 100, 40)).join(" ")).toBe("50,40 50,60 250,60 250,80");
});

it("ends a line before its head, but never before its last bend", () => {
  expect([4, 50].map((length) => trimmed(BENT, length).at(-1))).toEqual([
    [30, 6],
    [30, 0],
  ]);
  expect(endAngle(BENT)).toBe(90);
});

it("gives the dot a constant speed", () => {
  expect(progressOf(BENT)).toEqual([0, 0.75, 1]);
});

it("rounds a bend by at most half of each segment", () => {
  expect(roundedPath(BENT, 8)).toBe("M0,0L22,0Q30,0 30,5L30,10");
});
