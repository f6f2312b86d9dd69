/** Parses a catalog of incidents: a shared application, and a fault or another application under each `##` heading. */
import { FAULT_LEVELS, INCIDENT_TOPICS, RANGE_STARTS, topicIn } from "../../../shared/contracts/incidents";
import { normalizeTypography } from "../../../shared/text/typography";
import { kindOfFile, readFrontMatter } from "./front-matter";
import type { Application, Catalog, Fault, Pair } from "./incident";
import { nearest } from "./nearest";
import { normalizeLessonFile } from "./normalize";
import { filledRows, partsOf, readOutline, singlePart, type Part, type Section } from "./outline";
import { areOnlyLongTexts, ProblemCollector, type Problem } from "./problem";
import { problemsOfValues, readApplication } from "./read-application";
import { readIncident, variantsOf } from "./read-incident";
import { isValidId } from "./read-lab";
import { readPairs } from "./read-pairs";
import { readVary } from "./vary";

export type CatalogParseResult =
  | { readonly ok: true; readonly catalog: Catalog }
  /** `catalog` is set if it can open nonetheless. */
  | { readonly ok: false; readonly problems: readonly Problem[]; readonly catalog?: Catalog };

export const MAX_CATALOG_LENGTH = 400_000;
const MAX_FAULTS = 100;
const MAX_APPLICATIONS = 10;
const REQUIRED_BLOCKS = ["setup", "symptom", "cause", "do", "why"];
const FAULT_BLOCKS = [
  ...REQUIRED_BLOCKS,
  "clue",
  "chain",
  "vary",
  "before-test",
  "test",
  "hint",
  "wrong",
  "next",
];
const BLOCKS = [...FAULT_BLOCKS, "change", "pairs", "upgrade"];
const HEAD_FIELDS = ["id", "level", "topic", "lesson", "application", "from", "last"];

/** True if the file says `kind: incidents`, whether or not it is valid. */
export const isCatalogFile = (file: string): boolean => kindOfFile(file) === "incidents";

interface HeadLine {
  readonly field: string;
  readonly value: string;
  readonly line: number;
}

/** A fault's prose that is no `name: value` is the author's note, which nothing shows. */
const headLinesOf = (parts: readonly Part[]): readonly HeadLine[] =>
  partsOf(parts, "")
    .flatMap(filledRows)
    .flatMap(({ text, line }) => {
      const [, name, value = ""] =
        /^(\w{1,20})[ \t]?:[ \t]*(\S*)$/.exec(normalizeTypography(text).trim()) ?? [];
      return name === undefined ? [] : { field: name.toLowerCase(), value, line };
    });

/** The line with which a section declares an application. A fault, which has an id, uses one with the same line. */
function declarationOf({ parts }: Section): HeadLine | undefined {
  const head = headLinesOf(parts);
  if (head.some(({ field }) => field === "id" || field === "level")) return undefined;
  return head.find(({ field }) => field === "application");
}

function withoutLine(part: Part, line: number): Part {
  const rows = part.text.split("\n").map((row, index) => (part.line + index === line ? "" : row));
  return { ...part, text: rows.join("\n") };
}

/** By their names. That of the shared part is "". */
function readApplications(
  sections: readonly Section[],
  findings: ProblemCollector,
): Map<string, Application> {
  const opening = sections.find(({ isUntitled }) => isUntitled)?.parts ?? [];
  const applications = new Map([["", readApplication(opening, findings)]]);
  for (const section of sections) {
    const { value: name, line } = (!section.isUntitled && declarationOf(section)) || {};
    if (name === undefined || line === undefined) continue;
    if (!isValidId(name) || applications.has(name)) findings.add(line, "application-name", { name });
    else if (applications.size > MAX_APPLICATIONS)
      findings.add(line, "too-many", { what: "applications", most: MAX_APPLICATIONS });
    else {
      const parts = section.parts.map((part) => withoutLine(part, line));
      applications.set(name, readApplication(parts, findings));
    }
  }
  return applications;
}

function validateBlocks({ line, parts }: Section, findings: ProblemCollector): void {
  const has = (block: string): boolean => Boolean(partsOf(parts, block)[0]?.text.trim());
  for (const block of [...REQUIRED_BLOCKS, has("chain") ? "chain" : "clue"])
    if (!has(block)) findings.add(line, "missing-block", { block });
  for (const part of parts)
    if (part.block !== "" && !FAULT_BLOCKS.includes(part.block))
      findings.add(part.line - 1, "belongs-to-application", { block: part.block });
}

/** @returns undefined if its application does not exist */
function readFault(
  section: Section,
  applications: ReadonlyMap<string, Application>,
  takenIds: Set<string>,
  findings: ProblemCollector,
): Fault | undefined {
  const { title, line, parts } = section;
  const head = new Map(headLinesOf(parts).map((one) => [one.field, one]));
  const valueOf = (field: string): string => head.get(field)?.value ?? "";
  const lineOf = (field: string): number => head.get(field)?.line ?? line;
  const refuse = (field: string, takes: readonly string[]): undefined =>
    findings.add(lineOf(field), "wrong-field", { field, takes: takes.join(", ") });
  const optional = (field: string, takes: readonly string[]): string | undefined =>
    head.has(field)
      ? (takes.find((one) => one === valueOf(field).toLowerCase()) ?? refuse(field, takes))
      : undefined;
  for (const field of head.keys())
    if (!HEAD_FIELDS.includes(field)) {
      const near = nearest(field, HEAD_FIELDS);
      findings.add(lineOf(field), "unknown-field", { field, near, known: HEAD_FIELDS.join(", ") });
    }
  const id = valueOf("id");
  if (!isValidId(id)) findings.add(lineOf("id"), "fault-id", { id });
  else if (takenIds.has(id)) findings.add(lineOf("id"), "fault-id-twice", { id });
  takenIds.add(id);
  const level =
    FAULT_LEVELS.find((one) => one === valueOf("level").toLowerCase()) ?? refuse("level", FAULT_LEVELS);
  const topic = topicIn(valueOf("topic").toLowerCase()) ?? refuse("topic", INCIDENT_TOPICS);
  validateBlocks(section, findings);
  const application = applications.get(valueOf("application"));
  if (!application)
    return findings.add(lineOf("application"), "unknown-application", { name: valueOf("application") });
  return {
    id,
    title,
    line,
    application,
    level: level ?? "easy",
    topic: topic ?? "workloads",
    lesson: valueOf("lesson"),
    firstNumber: Number(optional("from", RANGE_STARTS.map(String)) ?? 1),
    isLast: optional("last", ["yes"]) !== undefined,
    vary: readVary(singlePart(parts, "vary", findings), findings, application.vary),
    parts: parts.filter(({ block }) => block !== "" && block !== "vary"),
  };
}

/** Leaves the faults' blocks unparsed, so that a built-in catalog opens quickly. */
export function outlineCatalog(file: string, findings = new ProblemCollector()): Catalog {
  const { head, first, rows } = normalizeLessonFile(file);
  const { title, minutes, cluster } = readFrontMatter(head, findings, "incidents");
  const sections = readOutline(rows, first, BLOCKS, findings);
  const applications = readApplications(sections, findings);
  const ofFaults = new Set(sections.filter((section) => !section.isUntitled && !declarationOf(section)));
  if (ofFaults.size === 0) findings.add(first, "no-faults", {});
  const excess = [...ofFaults][MAX_FAULTS];
  if (excess) findings.add(excess.line, "too-many", { what: "faults", most: MAX_FAULTS });
  const ids = new Set<string>();
  const faults = [...ofFaults]
    .slice(0, MAX_FAULTS)
    .flatMap((section) => readFault(section, applications, ids, findings) ?? []);
  const pairs = sections.flatMap((section) => (ofFaults.has(section) ? [] : partsOf(section.parts, "pairs")));
  return { title, minutes, cluster, faults, pairs: readPairs(pairs, faults, findings) };
}

/** Reports only the first faulty variant, since the others mostly repeat its problems. */
function problemsOfFault(catalog: Catalog, fault: Fault): readonly Problem[] {
  for (const variant of variantsOf(fault)) {
    const findings = new ProblemCollector();
    const { test, upgrade } = readIncident(catalog, variant, findings);
    if ((upgrade?.start ?? test.length) === 0) findings.add(fault.line, "missing-block", { block: "test" });
    if (findings.problems.length > 0) return findings.problems;
  }
  return [];
}

/** The faults of a pair share their placeholders. */
function problemsOfPair(catalog: Catalog, pair: Pair): readonly Problem[] {
  const [first, second] = readIncident(catalog, { entry: pair, members: pair.members }).parts.map(
    ({ injection }) => new Set(injection.flatMap(({ move }) => (move.kind === "let" ? move.name : []))),
  );
  const name = [...(first ?? [])].find((one) => second?.has(one));
  return name === undefined ? [] : [{ line: pair.line, key: "pair-name", values: { name } }];
}

export function readCatalog(file: string): CatalogParseResult {
  const findings = new ProblemCollector();
  if (file.length > MAX_CATALOG_LENGTH) {
    findings.add(1, "long-file", { length: file.length, most: MAX_CATALOG_LENGTH });
    return { ok: false, problems: findings.problems };
  }
  const catalog = outlineCatalog(file, findings);
  const incomplete = new Set(
    findings.problems.flatMap(({ key, line }) => (key === "missing-block" ? line : [])),
  );
  const ofFaults = catalog.faults.flatMap((one) =>
    incomplete.has(one.line) ? [] : problemsOfFault(catalog, one),
  );
  const applications = new Set(
    findings.problems.length > 0 ? [] : catalog.faults.map((one) => one.application),
  );
  const problems = [
    ...findings.problems,
    ...ofFaults,
    ...catalog.pairs.flatMap((pair) => problemsOfPair(catalog, pair)),
    ...[...applications].flatMap(problemsOfValues),
  ];
  return problems.length > 0
    ? {
        ok: false,
        problems: problems.toSorted((a, b) => a.line - b.line),
        ...(areOnlyLongTexts(problems) && { catalog }),
      }
    : { ok: true, catalog };
}
