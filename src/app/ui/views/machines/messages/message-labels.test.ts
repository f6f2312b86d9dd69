import { expect, it } from "vitest";
import type { CanvasLabel } from "./message-labels";
import { withoutOverlaps } from "./message-labels";

const mark = (text: string, x: number, y: number): CanvasLabel => ({ text, x, y, colour: "", alpha: 1 });

it.each<[string, CanvasLabel[], string]>([
  ["keeps adjacent labels", [mark("28", 0, 0), mark("31", 18, 0)], "28 31"],
  ["keeps the first of two at the same position", [mark("28", 0, 0), mark("31", 0, 0)], "28"],
  ["drops a partly overlapping label", [mark("28", 10, 0), mark("31", 0, 5)], "28"],
  ["keeps vertically stacked labels", [mark("28", 0, 0), mark("31", 0, 14)], "28 31"],
  ["drops a label that a wider one covers", [mark("×120", 0, 0), mark("3", 20, 0)], "×120"],
])("labels do not overlap: %s", (_where, marks, shown) => {
  expect(
    withoutOverlaps(marks)
      .map(({ text }) => text)
      .join(" "),
  ).toBe(shown);
});
