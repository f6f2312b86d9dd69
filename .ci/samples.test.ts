/** The vitest steps apply the same rule to their own reports. */
import { execFileSync } from "node:child_process";
import process from "node:process";
import { expect, it } from "vitest";
import { playwrightCases, unsampledCalls } from "./samples.mjs";

it("has a case for CI in each call that declares soak cases in e2e/", () => {
  const args = ["test", "--config", "e2e/playwright.config.ts", "--list", "--reporter=json"];
  const listed = execFileSync(process.execPath, ["node_modules/@playwright/test/cli.js", ...args], {
    encoding: "utf8",
    maxBuffer: Infinity,
  });
  const cases = playwrightCases(JSON.parse(listed));
  expect(new Set(cases.map(({ isSoak }) => isSoak))).toEqual(new Set([false, true]));
  expect(unsampledCalls(cases)).toEqual([]);
});
