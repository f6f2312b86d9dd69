import { expect, it } from "vitest";
import { isTypoOf } from "./typos";

it.each([
  ["nginx", "ngnix"],
  ["nginx", "nginxx"],
  ["nginx", "ginx"],
  ["nginx", "nginy"],
  ["aab", "ab"],
])("treats %s and %s as one typo apart", (a, b) => {
  expect(isTypoOf(a, b)).toBe(true);
  expect(isTypoOf(b, a)).toBe(true);
});

it.each([
  ["nginx", "nginx"],
  ["nginx", "nixgn"],
  ["redis", "reids-x"],
  ["", "ab"],
])("does not treat %j and %j as one typo apart", (a, b) => {
  expect(isTypoOf(a, b)).toBe(false);
});
