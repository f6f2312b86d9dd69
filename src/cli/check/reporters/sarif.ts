/** A report as SARIF 2.1.0, with all that GitHub's code scanning requires. */
import { createHash } from "node:crypto";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { printable, printableJson } from "../../support/printable";
import { fails, FINDING_KINDS, SCENARIO_KINDS, keyOf, type WorkloadFinding } from "../evaluation/findings";
import type { Report } from "./report";
import { findingLine, fullTitleOf } from "./sections";
import { verdictText } from "./verdict";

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
  const { workload, fix } = finding;
  const { file = input, line = 1 } = finding.fixAt ?? finding;
  const hash = createHash("sha256").update(keyOf(finding)).digest("hex").slice(0, 16);
  return {
    ruleId: ruleOf(finding),
    level: "error",
    message: message(`${fullTitleOf(workload)}: ${findingLine(finding)} Suggested fix: ${fix}`),
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: uriOf(file, root) },
          region: { startLine: line, endLine: line, startColumn: 1, endColumn: 2 },
        },
        logicalLocations: [{ fullyQualifiedName: workload, kind: "resource" }],
      },
    ],
    // upload-sarif computes primaryLocationLineHash itself, and warns if a different one is present.
    partialFingerprints: { "finding/v1": hash },
  };
}

/**
 * @param root paths are relative to this folder
 * @param input the file for findings that have none: GitHub accepts no result without one
 */
export function sarifOf(report: Report, root: string, input: string): string {
  // GitHub ignores `suppressions`, and would open an alert for each accepted finding.
  const failing = report.findings.filter(fails);
  const rules = [...Map.groupBy(failing, ruleOf)].flatMap(([id, same]) =>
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
    results: failing.map((finding) => resultOf(finding, root, input)),
  };
  const $schema = "https://json.schemastore.org/sarif-2.1.0.json";
  return `${printableJson({ $schema, version: "2.1.0", runs: [run] })}\n`;
}
