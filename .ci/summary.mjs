// @ts-check
/** Aggregates the results of vitest, Playwright and the plain checks. */
import path from "node:path";
import { relativePath } from "./files.mjs";

/**
 * @typedef {{ passed: number, failed: number, skipped: number }} Count
 * @typedef {{ name: string, ok: boolean, count?: Count | undefined }} Step
 * @typedef {{ name: string, seconds: number, cpuSeconds?: number | undefined }} Timed
 * @typedef {"included" | "excluded" | "only"} SoakCases which cases with the tag `soak` a run has. A shard limits
 *   them further.
 */

/** @param {string} file */
const shownPath = (file) => relativePath(".", file);

/**
 * Vitest reports the cases that a tag filter or a shard leaves out as skipped. They are not counted, since a skip
 * signals a missing program.
 * @param {any} report vitest's JSON report @param {SoakCases} soakCases @returns {Count}
 */
export function countVitest(report, soakCases) {
  /** @param {{ tags: string[], meta?: { isInOtherShard?: boolean } }} test */
  const isFilteredOut = ({ tags, meta }) =>
    meta?.isInOtherShard === true || soakCases === (tags.includes("soak") ? "excluded" : "only");
  const tests = report.testResults.flatMap((/** @type {any} */ file) => file.assertionResults);
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests,
    skipped: report.numPendingTests + report.numTodoTests - tests.filter(isFilteredOut).length,
  };
}

/** @param {any} report Playwright's JSON report @returns {Count} */
export function countPlaywright(report) {
  const { expected, flaky, unexpected, skipped } = report.stats;
  return { passed: expected + flaky, failed: unexpected, skipped };
}

/**
 * @param {any} report vitest's JSON report
 * @returns {string[]} each failed test or unloadable file, with its first error
 */
export function vitestFailures(report) {
  return report.testResults.flatMap((/** @type {any} */ file) => {
    const where = shownPath(file.name);
    const failed = file.assertionResults.filter((/** @type {any} */ test) => test.status === "failed");
    if (failed.length === 0 && file.status === "failed") return [failure(where, file.message)];
    return failed.map((/** @type {any} */ test) =>
      failure(`${where} › ${test.fullName}`, test.failureMessages[0]),
    );
  });
}

/** @param {any} suite of Playwright's JSON report @returns {any[]} all tests in it */
export const specsIn = (suite) => [...(suite.specs ?? []), ...(suite.suites ?? []).flatMap(specsIn)];

/** @param {any} spec of Playwright's JSON report @returns {string} */
const firstFailureOf = (spec) =>
  failure(`${spec.file}:${spec.line} › ${spec.title}`, spec.tests[0]?.results[0]?.error?.message);

/** @param {any} report Playwright's JSON report @returns {string[]} each case that passed only on a retry */
export const playwrightFlaky = (report) =>
  report.suites
    .flatMap(specsIn)
    .filter((/** @type {any} */ spec) => spec.tests[0]?.status === "flaky")
    .map(firstFailureOf);

/** @param {any} report Playwright's JSON report @returns {string[]} each failure, with its first error */
export function playwrightFailures(report) {
  const failed = report.suites.flatMap(specsIn).filter((/** @type {any} */ spec) => !spec.ok);
  return [
    ...failed.map(firstFailureOf),
    ...report.errors.map((/** @type {any} */ e) => failure("", e.message)),
  ];
}

/** @param {any} report vitest's JSON report @returns {Timed[]} the duration of each file */
export function vitestTimes(report) {
  return report.testResults.map((/** @type {any} */ { name, startTime, endTime }) => ({
    name: shownPath(name),
    seconds: (endTime - startTime) / 1000,
  }));
}

/** @param {any} report Playwright's JSON report @returns {Timed[]} the total test duration of each file */
export function playwrightTimes(report) {
  return report.suites.map((/** @type {any} */ suite) => {
    const results = specsIn(suite).flatMap(({ tests }) => tests.flatMap((/** @type {any} */ t) => t.results));
    const ms = results.reduce((sum, { duration }) => sum + duration, 0);
    return { name: shownPath(path.join(report.config.rootDir, suite.file)), seconds: ms / 1000 };
  });
}

/** @param {number | undefined} seconds @param {number} [width] @returns {string} follows a wall time */
export const cpuText = (seconds, width = 0) =>
  seconds === undefined ? "" : `, ${seconds.toFixed(1).padStart(width)} s of CPU`;

/** @param {readonly Timed[]} all @returns {string[]} a line each */
export function timeLines(all) {
  return all.map(
    ({ name, seconds, cpuSeconds }) =>
      `${seconds.toFixed(1).padStart(8)} s${cpuText(cpuSeconds, 6)}  ${name}`,
  );
}

/** CI's run may take 80 minutes, and its machines differ in speed by half. */
const WARNING_MINUTES = 70;

/**
 * @param {number} seconds of all tiers that ran @param {boolean} hasAllSoakCases
 * @returns {string[]} the total, and a warning if CI's run, which has one shard of the soak cases, is too long
 */
export function durationLines(seconds, hasAllSoakCases) {
  const line = `Total: ${(seconds / 60).toFixed(1)} minutes`;
  if (hasAllSoakCases || seconds <= WARNING_MINUTES * 60) return [line];
  return [line, `Warning: the tests took over ${WARNING_MINUTES} minutes. Make the slowest files cheaper.`];
}

/** @param {readonly Timed[]} all @param {number} [limit] @returns {Timed[]} slowest first */
export function slowest(all, limit = 10) {
  return all.toSorted((a, b) => b.seconds - a.seconds).slice(0, limit);
}

/** @param {string} where @param {string | undefined} message @returns {string} */
function failure(where, message = "") {
  const excerpt = message.split("\n", 6).join("\n    ");
  return `${where}\n    ${excerpt}`;
}

/**
 * A static check counts as one test. A step that failed without a failed test (a crash, or an unloadable
 * file) adds one failure.
 * @param {readonly Step[]} steps @returns {Count}
 */
export function total(steps) {
  const sum = { passed: 0, failed: 0, skipped: 0 };
  for (const { ok, count } of steps) {
    if (count) {
      sum.passed += count.passed;
      sum.failed += count.failed;
      sum.skipped += count.skipped;
    } else if (ok) sum.passed += 1;
    if (!ok && !count?.failed) sum.failed += 1;
  }
  return sum;
}

/** @param {Count} count @returns {string} the line that ends a run */
export function summaryLine({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}
