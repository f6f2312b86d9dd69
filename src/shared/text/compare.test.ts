import { expect, it } from "vitest";
import { compareCodePoints, compareText } from "./compare";

it.each([
  ["a", "b", -1, -1],
  ["b", "a", 1, 1],
  ["a", "a", 0, 0],
  ["a", "ab", -1, -1],
  ["", "a", -1, -1],
  // The surrogates of a character outside the BMP sort below some BMP characters.
  ["\u{1F600}", "\uFF5E", -1, 1],
])("orders %s and %s by code units and by code points", (a, b, units, points) => {
  expect(Math.sign(compareText(a, b))).toBe(units);
  expect(Math.sign(compareCodePoints(a, b))).toBe(points);
});
