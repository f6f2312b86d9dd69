import { expect, it } from "vitest";
import { isTypoOf } from "./typos";

it.each([
  ["nginx", "ngnix"],
  ["nginx", "nginxx"],
  ["nginx", "ginx"],
  ["nginx", "nginy"],
  ["aab", "ab"],
])("%s and %s are a slip apart", (a, b) => {
  expect(isTypoOf(a, b)).toBe(true);
  expect(isTypoOf(b, a)).toBe(true);
});

it.each([
  ["nginx", "nginx"],
  ["nginx", "nixgn"],
  ["redis", "reids-x"],
  ["", "ab"],
])("%j and %j are not", (a, b) => {
  expect(isTypoOf(a, b)).toBe(false);
});
