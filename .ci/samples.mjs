// @ts-check
/** The soak tier may only repeat a check. So each call that declares a soak case must also declare a case for CI. */
import path from "node:path";
import { relativePath } from "./files.mjs";
import { specsIn } from "./summary.mjs";

/** @typedef {{ call: string, isSoak: boolean }} Case `call` is the file and line that declare it */

/** @param {any} report vitest's JSON report, which also has the cases that did not run @returns {Case[]} */
export const vitestCases = (report) =>
  report.testResults.flatMap((/** @type {any} */ { name, assertionResults }) =>
    assertionResults.map((/** @type {any} */ { location, tags }) => ({
      call: `${relativePath(".", name)}:${location?.line}`,
      isSoak: tags.includes("soak"),
    })),
  );

/** @param {any} report Playwright's JSON report of `--list` @returns {Case[]} */
export const playwrightCases = (report) =>
  report.suites.flatMap(specsIn).map((/** @type {any} */ { file, line, tags }) => ({
    call: `${relativePath(".", path.join(report.config.rootDir, file))}:${line}`,
    isSoak: tags.includes("soak"),
  }));

/** @param {readonly Case[]} cases @returns {string[]} a message for each call that declares only soak cases */
export const unsampledCalls = (cases) =>
  [...Map.groupBy(cases, ({ call }) => call)]
    .filter(([, declared]) => declared.every(({ isSoak }) => isSoak))
    .map(([call]) => `${call} declares only soak cases. Leave at least one of them untagged.`);
