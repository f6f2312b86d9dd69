import { expect, it } from "vitest";
import type { CanvasLabel } from "./message-labels";
import { withoutOverlaps } from "./message-labels";

const mark = (text: string, x: number, y: number): CanvasLabel => ({ text, x, y, colour: "", alpha: 1 });

it.each<[string, CanvasLabel[], string]>([
  ["side by side", [mark("28", 0, 0), mark("31", 18, 0)], "28 31"],
  ["on the same spot: the first", [mark("28", 0, 0), mark("31", 0, 0)], "28"],
  ["a little to the left", [mark("28", 10, 0), mark("31", 0, 5)], "28"],
  ["one above the other", [mark("28", 0, 0), mark("31", 0, 14)], "28 31"],
  ["a long one beside a short one", [mark("×120", 0, 0), mark("3", 20, 0)], "×120"],
])("labels do not overlap: %s", (_where, marks, shown) => {
  expect(
    withoutOverlaps(marks)
      .map(({ text }) => text)
      .join(" "),
  ).toBe(shown);
});
