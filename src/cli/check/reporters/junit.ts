/** The report as JUnit XML: one test case for the startup, and one for each scenario. */
import { printable } from "../../support/printable";
import { escapeMarkup } from "../../../shared/text/markup";
import type { Report } from "./report";
import { titleOf } from "./sections";
import { neverWorking } from "./verdict";

interface TestCase {
  readonly name: string;
  readonly result: "passed" | "failure" | "skipped";
  readonly lines: readonly string[];
}

function testCases(report: Report): readonly TestCase[] {
  const { futures, notTried, strict, twinFaults, unjudged } = report;
  const broken = [
    ...(unjudged.length > 0 ? twinFaults : []),
    ...neverWorking(report).map(
      ({ workload, sentences }) => `${titleOf(workload)} does not work. ${sentences.join(" ")}`,
    ),
  ];
  return [
    { name: "everything works", result: broken.length > 0 ? "failure" : "passed", lines: broken },
    ...futures.map(({ what, holds, sentences }): TestCase => ({
      name: what,
      result: holds ? "passed" : "failure",
      lines: [sentences.join(" ")],
    })),
    ...notTried.map(({ what, reason }): TestCase => ({
      name: what,
      result: strict ? "failure" : "skipped",
      lines: [`Skipped: ${reason}`],
    })),
  ];
}

export function junitOf(report: Report): string {
  const cases = testCases(report);
  const count = (wanted: TestCase["result"]): number =>
    cases.filter(({ result }) => result === wanted).length;
  const totals = `tests="${cases.length}" failures="${count("failure")}" skipped="${count("skipped")}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuite name="kubarium try" ${totals}>`,
    ...cases.map(({ name, result, lines }) => {
      const message = escapeMarkup(lines.map(printable).join("\n"));
      const child = result === "passed" ? "" : `<${result} message="${message}"/>`;
      return `  <testcase classname="kubarium try" name="${escapeMarkup(printable(name))}">${child}</testcase>`;
    }),
    "</testsuite>",
    "",
  ].join("\n");
}
