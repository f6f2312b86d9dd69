// @ts-check
/** The test steps, in start order. */
import path from "node:path";
import { unsampledCalls, vitestCases } from "./samples.mjs";
import {
  countPlaywright,
  countVitest,
  playwrightFailures,
  playwrightFlaky,
  playwrightTimes,
  vitestFailures,
  vitestTimes,
} from "./summary.mjs";

const VITEST = "node_modules/vitest/vitest.mjs";
const PLAYWRIGHT = "node_modules/@playwright/test/cli.js";
const E2E_REPORT = "reports/playwright.json";
const E2E_REPORTERS = "list,json,./.ci/shard-reporter.mjs";
/** The compiler and the linter are Go programs. Another step has the second core, and memory is cheaper than CPU. */
const GO_ENV = { GOMAXPROCS: "1", GOGC: "400" };

/** Prerequisites that npm does not install, and the script that checks each, or installs it with `--install`. */
export const PREREQUISITES = {
  browser: "ensure-browser.mjs",
  clients: "ensure-clients.mjs",
  nats: "nats.mjs",
};

/**
 * @typedef {object} ReportReader parsers for a step's report
 * @property {string} file
 * @property {(report: any, soakCases: import("./summary.mjs").SoakCases) => import("./summary.mjs").Count} count
 * @property {(report: any) => string[]} failures
 * @property {(report: any) => string[]} [flaky] the cases that passed only on a retry
 * @property {(report: any) => import("./summary.mjs").Timed[]} times
 * @property {(report: any) => string[]} [problems] fail the step, although its cases passed
 *
 * @typedef {object} Check
 * @property {string} name
 * @property {string} about
 * @property {"quick" | "slow"} [tier] without one, the step runs in both tiers, each time with that tier's files
 * @property {"cases" | "whole"} [soak] the soak tier runs the step's soak cases, or the whole step as a prerequisite
 * @property {string[]} args for Node. The launchers in node_modules/.bin would need a shell on Windows.
 * @property {Partial<Record<import("./summary.mjs").SoakCases, string[]>>} [filters] arguments that select cases
 * @property {readonly string[]} [files] the only test files that vitest runs, which may be too many for arguments
 * @property {string[]} [after] earlier steps that must finish first
 * @property {(keyof typeof PREREQUISITES)[]} [needs]
 * @property {Record<string, string>} [env]
 * @property {ReportReader} [report] the step fails unless it writes this report, with at least one test
 */

/**
 * @param {string} name @param {string[]} chosen projects of vite.config.ts, or folders
 * @returns {Required<Pick<Check, "args" | "filters" | "report">>}
 */
function vitest(name, ...chosen) {
  const file = `reports/${name}.json`;
  return {
    args: [VITEST, "run", "--reporter=default", "--reporter=json", `--outputFile.json=${file}`, ...chosen],
    filters: { excluded: ["--tagsFilter=!soak"], only: ["--tagsFilter=soak", "--passWithNoTests"] },
    report: {
      file,
      count: countVitest,
      failures: vitestFailures,
      times: vitestTimes,
      problems: (report) => unsampledCalls(vitestCases(report)),
    },
  };
}

const CLIENT_TESTS = "src/testing/conformance/clients/";

/** @param {readonly string[]} files @returns {Check} a step that runs these test files */
export function testFiles(files) {
  return {
    name: "unit",
    about: "the affected unit tests",
    after: files.includes("src/cli/library/packed.test.ts") ? ["build"] : [],
    needs: files.some((file) => file.startsWith(CLIENT_TESTS)) ? ["clients", "nats"] : [],
    files,
    env: { KUBARIUM_TEST_TIER: "changed" },
    ...vitest("unit"),
  };
}

/** @param {string[]} files @returns {Check} a step that runs these test files with their soak cases */
export function sweepFiles(files) {
  const { args, report } = vitest("sweeps", ...files);
  return {
    name: "sweeps",
    about: "the unit tests that sweep a changed folder",
    after: ["recordings", "unit"],
    needs: testFiles(files).needs ?? [],
    args,
    report: { ...report, count: (parsed) => countVitest(parsed, "included") },
  };
}

/** @param {string[]} folders each like `src/kubernetes/` @returns {Check} a step that runs the tests in them */
export function testsIn(folders) {
  const hasClients = folders.some(
    (folder) => folder.startsWith(CLIENT_TESTS) || CLIENT_TESTS.startsWith(folder),
  );
  return {
    name: folders.join(" "),
    about: "unit tests of the named folders",
    soak: "cases",
    needs: hasClients ? ["clients", "nats"] : [],
    ...vitest("folders", ...folders),
  };
}

/** @type {Check[]} */
export const CHECKS = [
  {
    name: "build",
    tier: "slow",
    soak: "whole",
    about: "builds the page and the package",
    args: [".ci/prepare.mjs", "--always"],
  },
  {
    name: "types",
    tier: "quick",
    about: "TypeScript",
    // Each further checker would resolve the same types again.
    args: ["node_modules/typescript/bin/tsc", "-b", "--checkers", "1"],
    env: GO_ENV,
  },
  {
    name: "lint",
    tier: "quick",
    about: "lint rules",
    args: ["node_modules/oxlint/bin/oxlint", "--type-aware", "--deny-warnings"],
    env: GO_ENV,
  },
  {
    name: "format",
    tier: "quick",
    about: "code formatting",
    args: ["node_modules/oxfmt/bin/oxfmt", "--check", "."],
  },
  {
    name: "boundaries",
    tier: "quick",
    about: "import rules between modules",
    args: [".ci/boundaries.mjs"],
  },
  {
    name: "unused",
    tier: "quick",
    about: "unused files, exports and dependencies",
    args: ["node_modules/knip/bin/knip.js", "--config", ".ci/knip.json"],
  },
  {
    name: "lessons",
    soak: "cases",
    about: "plays each lesson",
    // Nearly all of the time is in one file, and a second process would have to warm up.
    ...vitest("lessons", "--project=lessons", "--maxWorkers=1"),
  },
  {
    name: "recordings",
    tier: "slow",
    soak: "whole",
    about: "records the lectures for the built page and for their tests",
    after: ["build"],
    args: [".ci/record-slides.mjs"],
  },
  {
    name: "size",
    tier: "slow",
    about: "bundle size limits",
    after: ["build", "recordings"],
    args: [".ci/size.mjs"],
  },
  {
    name: "unit",
    soak: "cases",
    about: "unit tests of the simulation and the UI",
    after: ["recordings"],
    ...vitest("unit", "--project=core", "--project=simulation", "--project=isolated"),
  },
  {
    name: "packed",
    tier: "slow",
    about: "the library, installed from the built package",
    after: ["build", "recordings"],
    ...vitest("packed", "--project=packed"),
  },
  {
    name: "clients",
    tier: "slow",
    soak: "cases",
    about: "the real kubectl, Helm and client libraries",
    needs: ["clients", "nats"],
    // Like `lessons` and `packed`, it runs alongside `unit`, which uses the time that it waits for servers.
    ...vitest("clients", "--project=clients", "--maxWorkers=1"),
  },
  {
    name: "e2e",
    tier: "slow",
    soak: "cases",
    about: "the built page in browsers",
    // Replays the runs recorded by the `lessons` step.
    after: ["build", "recordings", "lessons", "unit", "clients"],
    needs: ["browser", "clients", "nats"],
    args: [
      PLAYWRIGHT,
      "test",
      "--config",
      "e2e/playwright.config.ts",
      `--reporter=${E2E_REPORTERS}`,
      "--retries=1",
    ],
    filters: { excluded: ["--grep-invert=@soak"], only: ["--grep=@soak", "--pass-with-no-tests"] },
    env: { CI: "1", PLAYWRIGHT_JSON_OUTPUT_NAME: path.resolve(E2E_REPORT) },
    report: {
      file: E2E_REPORT,
      count: countPlaywright,
      failures: playwrightFailures,
      flaky: playwrightFlaky,
      times: playwrightTimes,
    },
  },
];
