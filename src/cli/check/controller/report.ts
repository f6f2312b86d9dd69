/** Formats the results of `kubarium test-controller`. Messages and file names may hold a student's text. */
import { isDeepStrictEqual } from "node:util";
import { printable } from "../../support/printable";
import { TEST_IDS } from "../../../engine/controller-tests/results";
import { testResultMessages } from "../../../app/i18n/test-results";
import { alignColumns, classTable, failureLines, joinSections, verdictText } from "../grading/tables";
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

const isSameFailure = (a: TestReport, b: TestReport): boolean =>
  a.message === b.message || (a.problem !== undefined && isDeepStrictEqual(a.problem, b.problem));

function fileSections({ file, tests }: FileReport): string[][] {
  const passed = tests.filter((test) => test.passed);
  return [
    alignColumns(tests.map((test) => [verdictText(test), test.id, test.summary ?? ""])),
    failureLines(tests, "all tests", isSameFailure),
    [printable(`${file}: ${testResultMessages().score(passed.length, TEST_IDS.length)}.`)],
  ];
}

/** The table comes last, where a terminal still shows it. */
const classSections = (reports: readonly FileReport[]): string[][] => [
  ...reports
    .filter((report) => !passesAll(report))
    .map(({ file, tests }) => [printable(file), ...failureLines(tests, "all tests", isSameFailure)]),
  classTable(
    "file",
    reports.map(({ file, tests }) => [file, tests]),
  ),
  [`Files that pass all tests: ${reports.filter(passesAll).length} of ${reports.length}.`],
];

export const textReport = (reports: readonly FileReport[]): string =>
  joinSections(reports.length === 1 ? reports.flatMap(fileSections) : classSections(reports));
