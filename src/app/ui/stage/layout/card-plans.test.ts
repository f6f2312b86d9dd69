import { expect, it } from "vitest";
import { withChipRow, workerPlan } from "./card-plans";
import { overlap } from "./geometry";

it.each([
  [264, 217, "names"],
  [204, 211, "names"],
  [150, 211, "names"],
  [240, 180, "tight"],
  [268, 131, "tight"],
  [198, 131, "tight"],
] as const)("keeps bars and chips clear of the other parts of a %i×%i worker", (w, h, detail) => {
  const { head, parts, pods, rules, capacity, chips } = withChipRow(workerPlan({ w, h }, detail)!);
  const others = [{ ...head, h: head.h - 3 }, ...parts.values(), pods, rules!];
  expect(others.filter((other) => overlap(other, capacity!) || overlap(other, chips!))).toEqual([]);
  expect(overlap(capacity!, chips!)).toBe(false);
  expect(pods.h).toBeGreaterThanOrEqual(28);
});
