import path from "node:path";
import { expect, it } from "vitest";
import {
  durationLines,
  countPlaywright,
  countVitest,
  playwrightFailures,
  playwrightTimes,
  slowest,
  summaryLine,
  timeLines,
  total,
  vitestFailures,
  vitestTimes,
} from "./summary.mjs";

const vitest = {
  numPassedTests: 10,
  numFailedTests: 1,
  numPendingTests: 2,
  numTodoTests: 1,
  testResults: [],
};
const playwright = { stats: { expected: 4, flaky: 1, unexpected: 2, skipped: 3 } };

it("adds up checks and reports", () => {
  const steps = [
    { name: "types", ok: true },
    { name: "lint", ok: false },
    { name: "unit", ok: false, count: countVitest(vitest, "included") },
    { name: "e2e", ok: false, count: countPlaywright(playwright) },
  ];
  expect(summaryLine(total(steps))).toBe("16 passed, 4 failed, 6 skipped");
});

it.each([
  ["included", 7],
  ["excluded", 5],
  ["only", 3],
] as const)("counts no filtered case as skipped (soak cases: %s)", (soakCases, skipped) => {
  const assertionResults = [["soak"], ["soak"], [], [], [], []].map((tags) => ({ tags }));
  const report = { ...vitest, numPendingTests: 6, testResults: [{ assertionResults }] };
  expect(countVitest(report, soakCases).skipped).toBe(skipped);
});

it("counts a step that failed without a failed test", () => {
  const unit = { name: "unit", ok: false, count: { passed: 3, failed: 0, skipped: 0 } };
  expect(total([unit])).toEqual({ passed: 3, failed: 1, skipped: 0 });
});

it("lists failures with their messages", () => {
  const test = { status: "failed", fullName: "a pod starts", failureMessages: ["Error: it did not\n at x"] };
  const unit = {
    testResults: [
      {
        name: path.resolve("src/a.test.ts"),
        status: "failed",
        assertionResults: [test, { status: "passed" }],
      },
      {
        name: path.resolve("src/b.test.ts"),
        status: "failed",
        assertionResults: [],
        message: "no such file",
      },
    ],
  };
  expect(vitestFailures(unit)).toEqual([
    "src/a.test.ts › a pod starts\n    Error: it did not\n     at x",
    "src/b.test.ts\n    no such file",
  ]);
  const spec = {
    file: "a.spec.ts",
    line: 3,
    title: "opens",
    ok: false,
    tests: [{ results: [{ error: { message: "no" } }] }],
  };
  const browser = { errors: [], suites: [{ specs: [{ ok: true }], suites: [{ specs: [spec] }] }] };
  expect(playwrightFailures(browser)).toEqual(["a.spec.ts:3 › opens\n    no"]);
});

it("lists the slowest files", () => {
  const testResults = [
    { name: path.resolve("src/a.test.ts"), startTime: 5000, endTime: 6500 },
    { name: path.resolve("src/b.test.ts"), startTime: 5000, endTime: 5100 },
  ];
  const spec = { tests: [{ results: [{ duration: 8000 }, { duration: 4000 }] }] };
  const browser = {
    config: { rootDir: path.resolve("e2e") },
    suites: [{ file: "a.spec.ts", specs: [spec], suites: [{ specs: [spec] }] }],
  };
  const files = slowest([...vitestTimes({ testResults }), ...playwrightTimes(browser)], 2);
  expect(timeLines(files)).toEqual(["    24.0 s  e2e/a.spec.ts", "     1.5 s  src/a.test.ts"]);
});

it("warns only when a run without the whole soak tier takes over 70 minutes", () => {
  expect(durationLines(4200, false)).toEqual(["Total: 70.0 minutes"]);
  expect(durationLines(4230, false)).toEqual([
    "Total: 70.5 minutes",
    expect.stringMatching(/^Warning: .* 70 minutes/),
  ]);
  expect(durationLines(4230, true)).toEqual(["Total: 70.5 minutes"]);
});
