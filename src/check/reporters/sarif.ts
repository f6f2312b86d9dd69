/** A report as SARIF 2.1.0, with all that GitHub's code scanning requires. */
import { createHash } from "node:crypto";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { groupBy } from "../../shared/group-by";
import { printable, printableJson } from "../../server/printable";
import { fails, FINDING_KINDS, SCENARIO_KINDS, keyOf, type WorkloadFinding } from "../evaluation/findings";
import { findingLine, fullTitleOf, verdictText, type Report } from "./report";

const ruleOf = ({ future, kind }: WorkloadFinding): string => `${future}/${kind}`;

/** In a message, brackets make links, and braces are placeholders. */
const message = (text: string): { readonly text: string } => ({
  text: printable(text)
    .replaceAll(/[\\[\]]/g, "\\$&")
    .replaceAll(/[{}]/g, "$&$&"),
});

function uriOf(file: string, root: string): string {
  const relative = path.relative(root, file);
  const parts = relative.split(path.sep);
  const isOutside = parts[0] === ".." || path.isAbsolute(relative);
  return isOutside ? pathToFileURL(file).href : parts.map(encodeURIComponent).join("/") || ".";
}

function resultOf(finding: WorkloadFinding, root: string, input: string): object {
  const { workload, file = input, line, fix, status } = finding;
  const hash = createHash("sha256").update(keyOf(finding)).digest("hex").slice(0, 16);
  const justification = status === "known" ? "It is in the baseline." : "Its at-least is 0.";
  return {
    ruleId: ruleOf(finding),
    level: fails(finding) ? "error" : "note",
    message: message(`${fullTitleOf(workload)}: ${findingLine(finding)} Usual fix: ${fix}`),
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: uriOf(file, root) },
          region: { startLine: line ?? 1, endLine: line ?? 1, startColumn: 1, endColumn: 2 },
        },
        logicalLocations: [{ fullyQualifiedName: workload, kind: "resource" }],
      },
    ],
    // GitHub reads only the hash of the line, and its action computes that where there is a line.
    partialFingerprints: {
      "finding/v1": hash,
      ...(line === undefined && { primaryLocationLineHash: `${hash}:1` }),
    },
    ...(!fails(finding) && { suppressions: [{ kind: "external", justification }] }),
  };
}

/**
 * @param root paths are told from this folder
 * @param input the file for findings that have none: GitHub takes no result without one
 */
export function sarifOf(report: Report, root: string, input: string): string {
  const rules = [...groupBy(report.findings, ruleOf)].flatMap(([id, same]) =>
    same.slice(0, 1).map(({ kind, future }) => {
      const text = `${FINDING_KINDS[kind]} ${SCENARIO_KINDS[future]}`;
      return {
        id,
        shortDescription: { text },
        fullDescription: { text: `${text}. This happened in a simulated cluster.` },
        help: message([...new Set(same.map(({ fix }) => fix))].join(" ")),
        defaultConfiguration: { level: "error" },
        properties: { tags: ["reliability"] },
      };
    }),
  );
  const run = {
    tool: { driver: { name: "Kubarium", rules } },
    invocations: [
      {
        executionSuccessful: report.unjudged.length === 0,
        toolExecutionNotifications: [{ level: "note", message: message(verdictText(report)) }],
      },
    ],
    results: report.findings.map((finding) => resultOf(finding, root, input)),
  };
  const $schema = "https://json.schemastore.org/sarif-2.1.0.json";
  return `${printableJson({ $schema, version: "2.1.0", runs: [run] })}\n`;
}
