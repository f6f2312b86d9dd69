/** Parses a lesson's YAML front matter: its metadata and cluster configuration. */
import { Lexer, parseDocument, Parser } from "yaml";
import { readConfig } from "../../../cluster/read-config";
import { DEFAULT_CLUSTER } from "../../../cluster/default-cluster";
import { isTooDeep, shallowYamlTokens, TOO_DEEP } from "../../../shared/data/max-depth";
import { describeInput } from "../../../shared/text/describe-input";
import type { ClusterConfig } from "../../worker/protocol/protocol";
import type { Lab } from "./lab";
import type { Course, Lesson } from "./lesson";
import { LESSON_FORMAT } from "./lesson";
import { nearest } from "./nearest";
import { normalizeLessonFile, normalizeYamlRow } from "./normalize";
import { ProblemCollector } from "./problem";

export type FrontMatter = Omit<Lesson, "steps"> & Pick<Lab, "chart">;

/** A learner cannot keep track of more workers than this. */
const MAX_WORKERS = 20;

/** A lab's title is part of each result file, which limits its length. */
const MAX_LAB_TITLE_LENGTH = 1000;

const FIELDS = ["format", "title", "minutes", "course", "cures", "cluster", "subject", "kind", "terms"];

/** A name for a chart, a release and a folder of Files. */
const CHART_NAME = /^[a-z](?:[a-z\d-]{0,38}[a-z\d])?$/;

/** Maximum length of the front matter, in characters. */
const MAX_LENGTH = 4000;

/** Returns the parsed value, or the parser's error message. */
function readYaml(text: string): unknown {
  try {
    const head = text.slice(0, MAX_LENGTH);
    shallowYamlTokens(new Lexer().lex(head), new Parser());
    const document = parseDocument(head, { logLevel: "error" });
    const content: unknown =
      document.errors[0]?.message.split("\n", 1)[0]?.replace(/ at line \d+, column \d+:?$/, "") ??
      document.toJS();
    return isTooDeep(content) ? TOO_DEEP : content;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** Text fields to quote automatically: YAML would treat a colon or `#1` in a title as syntax. */
const PLAIN =
  /^(title|subject|cures|description):[ \t]+(?!["'|>[{&*!%@`#])(\S.*?)(?:[ \t]+#[ \t].*)?[ \t]*$(?!\n[ \t]+\S)/gm;

const quoted = (text: string): string =>
  text.replaceAll(PLAIN, (_, field: string, matched: string) => `${field}: ${JSON.stringify(matched)}`);

const MINUTES = /^\s*(\d+(?:\.\d+)?)(?:\s*min(?:utes)?)?\s*$/;

/** Converts any YAML value to a string. */
export function textOf(input: unknown): string {
  if (typeof input === "string") return input;
  return input === undefined || input === null ? "" : describeInput(input);
}

const rowOf = (rows: readonly string[], field: string): number =>
  rows.findIndex((row) => row.trimStart().startsWith(`${field}:`));

interface Fields {
  readonly fields: Readonly<Record<string, unknown>>;
  readonly lineOf: (field: string) => number;
  /** The known fields that seem to be misspelled. */
  readonly suggestions: readonly string[];
}

/** `text` starts on the line after the opening `---`, and is undefined without front matter. */
export function readFields(
  text: string | undefined,
  known: readonly string[],
  findings: ProblemCollector,
): Fields | undefined {
  const content = text === undefined ? "" : readYaml(quoted(text.slice(0, MAX_LENGTH)));
  if (text === undefined || typeof content !== "object" || content === null)
    return findings.add(1, "no-front-matter", {
      said: typeof content === "string" ? content.slice(0, 200) : "",
    });
  if (text.length > MAX_LENGTH)
    findings.addPlayable(1, "long-text", { length: text.length, most: MAX_LENGTH });
  const fields = content as Record<string, unknown>;
  const lineOf = (field: string): number => 2 + rowOf(text.split("\n"), field);
  const unknownFields = Object.keys(fields).filter((field) => !known.includes(field));
  const suggestions = unknownFields.map((field) => nearest(field, known));
  for (const [i, field] of unknownFields.entries())
    findings.add(lineOf(field), "unknown-field", {
      field,
      near: suggestions[i] ?? "",
      known: known.join(", "),
    });
  return { fields, lineOf, suggestions };
}

/** The `kind` of a file's front matter, whether or not the rest is valid. */
export const kindOfFile = (file: string): unknown =>
  readFields(normalizeLessonFile(file.slice(0, 2 * MAX_LENGTH)).head, [], new ProblemCollector())?.fields[
    "kind"
  ];

/** @param requiredKind set for a file that must be a lab or a catalog */
export function readFrontMatter(
  text: string | undefined,
  findings: ProblemCollector,
  requiredKind?: "lab" | "incidents",
): FrontMatter {
  const read = readFields(text, requiredKind === "lab" ? [...FIELDS, "chart"] : FIELDS, findings);
  if (!read) return { title: "", minutes: 0, cures: "", courses: [], cluster: DEFAULT_CLUSTER };
  const { fields, lineOf, suggestions } = read;
  for (const field of ["format", "title", "minutes"])
    if (fields[field] === undefined && !suggestions.includes(field))
      findings.add(1, "missing-field", { field });
  const { format, title, subject, course = [], cures = "", cluster = {} } = fields;
  const matched = MINUTES.exec(textOf(fields["minutes"]))?.[1];
  const minutes = matched === undefined ? fields["minutes"] : Number(matched);
  if (format !== undefined && format !== LESSON_FORMAT)
    findings.add(lineOf("format"), "other-format", { format: describeInput(format) });
  if (minutes !== undefined && typeof minutes !== "number")
    findings.add(lineOf("minutes"), "wrong-field", { field: "minutes", takes: "a number" });
  if (requiredKind && fields["kind"] !== requiredKind)
    findings.add(lineOf("kind"), "wrong-field", { field: "kind", takes: requiredKind });
  const titleText = textOf(title);
  if (
    requiredKind &&
    title !== undefined &&
    (titleText.trim() === "" || titleText.length > MAX_LAB_TITLE_LENGTH)
  )
    findings.add(lineOf("title"), "lab-title", { max: MAX_LAB_TITLE_LENGTH });
  return {
    ...(!requiredKind && readKind(fields["kind"], lineOf("kind"), findings)),
    ...readTerms(fields["terms"], lineOf("terms"), findings),
    ...(requiredKind === "lab" && readChart(fields["chart"], lineOf("chart"), findings)),
    title: titleText,
    ...(subject !== undefined && { subject: textOf(subject) }),
    minutes: Number.isFinite(minutes) ? (minutes as number) : 0,
    cures: textOf(cures),
    courses: (Array.isArray(course) ? course : textOf(course).split(","))
      .map((entry) => readCourse(textOf(entry)))
      .filter(({ name }) => name !== ""),
    cluster: readCluster(cluster, lineOf, findings),
  };
}

function readKind(kind: unknown, line: number, findings: ProblemCollector): Pick<FrontMatter, "kind"> {
  if (kind === "incident") return { kind };
  if (kind !== undefined && kind !== "lesson")
    findings.add(line, "wrong-field", { field: "kind", takes: "lesson, incident" });
  return {};
}

function readChart(chart: unknown, line: number, findings: ProblemCollector): Pick<Lab, "chart"> {
  if (typeof chart === "string" && CHART_NAME.test(chart)) return { chart };
  if (chart !== undefined) findings.add(line, "chart-name", {});
  return {};
}

function readTerms(
  terms: unknown,
  line: number,
  findings: ProblemCollector,
): Pick<FrontMatter, "hasPlainTerms" | "isBasic"> {
  if (terms === "plain") return { hasPlainTerms: true };
  if (terms === "basic") return { hasPlainTerms: true, isBasic: true };
  if (terms !== undefined) findings.add(line, "wrong-field", { field: "terms", takes: "plain, basic" });
  return {};
}

/** Parses `towards the CKA / storage` into a course name and an optional part. */
function readCourse(text: string): Course {
  const [name = "", ...part] = text.split("/");
  return { name: name.trim(), part: part.join("/").trim() };
}

/** Parses a step's `cluster` block, whose text starts on `line`. An empty block is the default cluster. */
export function readClusterBlock(block: string, line: number, findings: ProblemCollector): ClusterConfig {
  const rows = block.split("\n").map(normalizeYamlRow);
  const content = readYaml(rows.join("\n"));
  if (block.length > MAX_LENGTH)
    findings.addPlayable(line, "long-text", { length: block.length, most: MAX_LENGTH });
  if (typeof content === "object" && !Array.isArray(content))
    return readCluster(content, (field) => line + Math.max(0, rowOf(rows, field)), findings);
  findings.add(line, "cluster-shape", { said: textOf(content).slice(0, 200) });
  return DEFAULT_CLUSTER;
}

export function readCluster(
  input: unknown,
  lineOf: (field: string) => number,
  findings: ProblemCollector,
): ClusterConfig {
  const { config, faults } = readConfig(input, MAX_WORKERS);
  for (const { field, what, takes, known = [] } of faults)
    if (takes !== undefined) findings.add(lineOf(field), "wrong-field", { field: what, takes });
    else
      findings.add(lineOf(field), "unknown-field", {
        field: what,
        near: nearest(field, known),
        known: known.join(", "),
      });
  return config;
}
