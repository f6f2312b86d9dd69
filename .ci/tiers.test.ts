import { expect, it } from "vitest";
import { testsOutside } from "./tiers.mjs";

it("loads only files with soak cases in the soak tier", () => {
  const leftOut = testsOutside("soak");
  expect(leftOut).not.toContain("src/testing/labs/workloads.test.ts");
  expect(leftOut).toContain("src/testing/repo-checks/links.test.ts");
  expect(leftOut).not.toContain("src/scene/checklist/random-order.test.ts");
});

it("has no soak case in a file of the quick tier, which runs every case", () => {
  const withoutSoakCases = new Set(testsOutside("soak"));
  expect(testsOutside("slow").filter((file) => !withoutSoakCases.has(file))).toEqual([]);
});
