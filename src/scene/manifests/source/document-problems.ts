/** The syntax problems of one document. The parser decides whether it has an error; the lines only explain it. */
import { repeatedKeys } from "../../../kubernetes/api/text/repeated-keys";
import type { SourceDocument } from "../../../kubernetes/api/text/source-documents";
import type { RangeAt } from "../../../kubernetes/api/text/source-lines";
import { misplacedTab } from "../../../kubernetes/api/text/yaml-tabs";
import type { ManifestProblem, SourceRange } from "../../../shared/contracts/manifests";
import type { SyntaxDetail } from "../../../shared/contracts/syntax-fault";
import { MAX_DEPTH } from "../../../shared/data/max-depth";
import { isRecord } from "../../../shared/data/record";
import { diagnose, type LineNumber } from "./diagnose";
import type { Finding } from "./finding";
import type { Line } from "./lines";
import { rangeOfNode } from "../../../kubernetes/api/text/source-fields";
import { lineMistakes } from "./mistakes";

export type Problem = Omit<ManifestProblem, "file">;

/** Converters for offsets in the document's text, and for those of its syntax tree. */
export interface Ranges {
  readonly inText: RangeAt;
  readonly inTree: RangeAt;
}

/** kubectl skips an empty document, and rejects one that is a list or a scalar. */
export const isReadable = ({ read }: SourceDocument): boolean => read.ok && isRecord(read.value ?? {});

const problem = (severity: Problem["severity"], fault: SyntaxDetail, range: SourceRange): Problem => ({
  ...range,
  severity,
  fault: { stage: "syntax", ...fault },
});

const problemsOf = (
  severity: Problem["severity"],
  findings: readonly Finding[],
  rangeAt: RangeAt,
): Problem[] => findings.map(({ fault, from, to }) => problem(severity, fault, rangeAt(from, to)));

function refusalFault({ reason }: NonNullable<SourceDocument["refusal"]>): SyntaxDetail {
  if (reason === "depth") return { type: "too-deep", limit: MAX_DEPTH };
  if (reason === "aliasing") return { type: "excessive-aliasing" };
  if (reason === "type") return { type: "unreadable" };
  if (reason === "number") return { type: "unsupported-number" };
  return { type: reason === "unknown-alias" ? "unknown-alias" : "special-start" };
}

/** YAML allows a trailing comma, so it is a mistake only in JSON. */
const mistakesOf = (
  { text }: SourceDocument,
  lines: readonly Line[],
  lineNumber: LineNumber,
): readonly Finding[] =>
  lineMistakes(lines, lineNumber).filter(
    ({ fault }) => fault.type !== "extra-comma" || /^\s*\{\s*"/.test(text),
  );

function errorsOf(
  document: SourceDocument,
  lines: readonly Line[],
  { inText, inTree }: Ranges,
): readonly Problem[] {
  const { read, parsed, refusal, text } = document;
  const start = inText(Math.max(0, lines[0]?.from ?? text.search(/\S/)));
  if (text.startsWith("{\\rtf")) return [problem("error", { type: "rich-text" }, start)];
  const refused = refusal && [
    problem(
      "error",
      refusalFault(refusal),
      refusal.node === undefined ? start : rangeOfNode(refusal.node, inTree),
    ),
  ];
  // After a mistake, the parser may see a mapping as a key, or nest each further line in the one above.
  // It also takes any value that begins with `*` for an alias.
  const isExplained =
    refusal?.reason === "key" ||
    refusal?.reason === "depth" ||
    lines.some(({ error }) => error !== undefined);
  if (refused !== undefined && !isExplained) return refused;
  const lineNumber = (offset: number): number => inText(offset).line;
  // The nesting is unknown until these are corrected.
  let findings: readonly Finding[] = lines.flatMap(({ layout }) => layout ?? []);
  const tab = findings.length === 0 && parsed !== undefined ? misplacedTab(parsed.text) : undefined;
  if (tab !== undefined) return [problem("error", { type: "tab" }, inTree(...tab.pos))];
  if (findings.length === 0) findings = diagnose(lines, lineNumber);
  if (findings.length === 0 && refused !== undefined) return refused;
  if (findings.length === 0) findings = mistakesOf(document, lines, lineNumber);
  if (findings.length > 0) return problemsOf("error", findings, inText);
  if (read.ok) return [problem("error", { type: "no-object" }, start)];
  const offset = parsed?.doc.errors[0]?.pos[0];
  return [problem("error", { type: "unreadable" }, offset === undefined ? start : inTree(offset))];
}

function warningsOf(
  document: SourceDocument,
  lines: readonly Line[],
  { inText, inTree }: Ranges,
): readonly Problem[] {
  const { parsed } = document;
  // A tab that the parser accepts is harmless.
  const pasted = lines.flatMap(({ layout }) =>
    layout === undefined || layout.fault.type === "tab" ? [] : layout,
  );
  if (pasted.length > 0) return problemsOf("warning", pasted, inText);
  const mistakes = mistakesOf(document, lines, (offset) => inText(offset).line);
  const duplicates = (parsed === undefined ? [] : repeatedKeys(parsed.doc)).map(
    ({ from, to, earlier, isInItem, beginsObject }): Finding => ({
      fault: beginsObject
        ? { type: "missing-separator" }
        : { type: "duplicate-key", first: inTree(earlier).line, isInItem },
      from,
      to,
    }),
  );
  return [...problemsOf("warning", mistakes, inText), ...problemsOf("warning", duplicates, inTree)];
}

export const documentProblems = (
  document: SourceDocument,
  lines: readonly Line[],
  ranges: Ranges,
): readonly Problem[] => (isReadable(document) ? warningsOf : errorsOf)(document, lines, ranges);
