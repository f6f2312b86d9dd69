/** Formats the results of `kubarium test-controller`. Messages and file names may hold a student's text. */
import { isDeepStrictEqual } from "node:util";
import { printable } from "../../support/printable";
import { TEST_IDS } from "../../../engine/controller-tests/results";
import { testResultMessages } from "../../../app/i18n/test-results";
import type { FileReport, TestReport } from "./test-files";

/** The result of `--json` and of the library. */
export const publicReport = (
  reports: readonly FileReport[],
): { readonly results: readonly FileReport[] } => ({
  results: reports.map(({ file, tests }) => ({
    file,
    tests: tests.map(({ id, passed, message }) => ({ id, passed, message })),
  })),
});

export const passesAll = ({ tests }: FileReport): boolean => tests.every(({ passed }) => passed);

const passCount = ({ tests }: FileReport): number => tests.filter(({ passed }) => passed).length;
const verdictOf = ({ passed }: TestReport): string => (passed ? "ok" : "FAIL");

function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const cells = rows.map((row) => row.map(printable));
  const widths = cells[0]?.map((_, i) => Math.max(...cells.map((row) => row[i]?.length ?? 0))) ?? [];
  return cells.map((row) =>
    row
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join("  ")
      .trimEnd(),
  );
}

const isSameFailure = (a: TestReport, b: TestReport): boolean =>
  a.message === b.message || (a.problem !== undefined && isDeepStrictEqual(a.problem, b.problem));

/** One line for each distinct failure, with the tests that it affects. */
function failureLines({ tests }: FileReport): string[] {
  const failed = tests.filter(({ passed }) => !passed);
  return failed.flatMap((test) => {
    const group = failed.filter((other) => isSameFailure(test, other));
    const ids = group.length === tests.length ? "all tests" : group.map(({ id }) => id).join(", ");
    return group[0] === test ? [printable(`  ${ids}: ${test.message}`)] : [];
  });
}

const fileSections = (report: FileReport): string[][] => [
  alignColumns(report.tests.map((test) => [verdictOf(test), test.id, test.summary ?? ""])),
  failureLines(report),
  [printable(`${report.file}: ${testResultMessages().score(passCount(report), TEST_IDS.length)}.`)],
];

/** The table comes last, where a terminal still shows it. */
const classSections = (reports: readonly FileReport[]): string[][] => [
  ...reports
    .filter((report) => !passesAll(report))
    .map((report) => [printable(report.file), ...failureLines(report)]),
  alignColumns([
    ["file", ...TEST_IDS, "passed"],
    ...reports.map((report) => [
      report.file,
      ...report.tests.map(verdictOf),
      `${passCount(report)}/${TEST_IDS.length}`,
    ]),
  ]),
  [`Files that pass all tests: ${reports.filter(passesAll).length} of ${reports.length}.`],
];

export const textReport = (reports: readonly FileReport[]): string =>
  (reports.length === 1 ? reports.flatMap(fileSections) : classSections(reports))
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n");
