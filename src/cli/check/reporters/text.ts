/** The report as plain text, for a terminal or a log. */
import { printable } from "../../support/printable";
import type { Report } from "./report";
import { acceptedLines, assumptionLines, failingWorkloads, notTriedLines, setupLines } from "./sections";
import { sessionFileNotes, verdictText } from "./verdict";

function scenariosWithoutFindings({ futures, findings }: Report): readonly string[] {
  const mentioned = new Set(findings.flatMap((finding) => finding.futures));
  const others = futures.filter(({ what }) => !mentioned.has(what));
  const width = Math.max(0, ...others.map(({ what }) => what.length));
  return others.map(
    ({ what, holds, sentences }) =>
      `${holds ? "ok   " : "FAILS"}  ${what.padEnd(width)}  ${sentences.join(" ")}`,
  );
}

export function tableOf(report: Report): string {
  const failing = failingWorkloads(report).map(({ title, place, lines, fixes, sessions }) => [
    `FAILS  ${title}  ${place}`.trimEnd(),
    ...[
      ...lines,
      ...fixes.map((fix) => `Suggested fix: ${fix}`),
      ...(sessions.length > 0 ? [`Replay: ${sessions.join(", ")}`] : []),
    ].map((line) => `       ${line}`),
  ]);
  const blocks = [
    ...failing,
    acceptedLines(report),
    scenariosWithoutFindings(report),
    notTriedLines(report).map((line) => `skipped  ${line}`),
    assumptionLines(report).map((line) => `assumed  ${line}`),
  ].filter((lines) => lines.length > 0);
  return [
    ...setupLines(report),
    ...blocks.flatMap((lines) => [...lines, ""]),
    ...sessionFileNotes(report),
    verdictText(report),
  ]
    .map(printable)
    .join("\n");
}
