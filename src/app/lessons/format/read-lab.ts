/** Parses a lab: front matter, an introduction with the setup, and tasks under `##` headings. */
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { kindOfFile, readFrontMatter } from "./front-matter";
import type { Lab, Task } from "./lab";
import { moveSteps, readTest, type TestContext } from "./lab-test";
import { hintsIn } from "./list";
import { readMovesByLine } from "./move";
import { normalizeLessonFile, rowsOf } from "./normalize";
import { partsOf, readOutline, singlePart, withoutBlocks, type Part, type Section } from "./outline";
import { areOnlyLongTexts, ProblemCollector, type Problem } from "./problem";
import { MAX_FILE_LENGTH, MAX_TEXT_LENGTH } from "./read-lesson";
import { validateSteps } from "./validate-steps";
import { moveText, stepText, versionOf } from "./version";

export type LabParseResult =
  | { readonly ok: true; readonly lab: Lab }
  /** `lab` is set if it can open nonetheless. */
  | { readonly ok: false; readonly problems: readonly Problem[]; readonly lab?: Lab };

const NAMED_BLOCKS = ["file", "solution"];
const LAB_BLOCKS = ["setup", "download"];
const TASK_BLOCKS = ["test", "hint", "solution"];
const MAX_TASKS = 50;

const ID_LINE = /^id:[ \t]*(.*)$/im;
const ID = /^[a-z\d][a-z\d-]{0,39}$/;
const FILE_NAME = /^\w[\w.-]{0,99}(?:\/\w[\w.-]{0,99}){0,4}$/;

/** True if the file says `kind: lab`, whether or not it is valid. */
export const isLabFile = (file: string): boolean => kindOfFile(file) === "lab";

export const isValidId = (id: string): boolean => ID.test(id);

export function proseOf(parts: readonly Part[], findings: ProblemCollector): string {
  const prose = partsOf(parts, "");
  for (const { text, line } of prose)
    if (text.length > MAX_TEXT_LENGTH)
      findings.add(line, "long-text", { length: text.length, most: MAX_TEXT_LENGTH });
  return prose.map(({ text }) => text).join("\n\n");
}

/** @param rows the file's own rows, since a manifest must keep its quotes and dashes */
function readFiles(
  parts: readonly Part[],
  rows: readonly string[],
  findings: ProblemCollector,
): ManifestFile[] {
  const names = new Set<string>();
  return parts.map(({ block, name = "", text, line }) => {
    if (!FILE_NAME.test(name)) findings.add(line - 1, "file-name", { block, name });
    else if (names.has(name)) findings.add(line - 1, "block-twice", { block: `${block} ${name}` });
    names.add(name);
    const own = rows.slice(line - 1, line - 1 + text.split("\n").length);
    return { name, text: text === "" ? "" : `${own.join("\n")}\n` };
  });
}

function readTask(
  { title, line, parts }: Section,
  context: TestContext,
  takenIds: Set<string>,
  rows: readonly string[],
  findings: ProblemCollector,
): Task {
  const prose = proseOf(parts, findings);
  const id = ID_LINE.exec(prose)?.[1]?.trim() ?? "";
  if (!isValidId(id)) findings.add(line, "task-id", { id });
  else if (takenIds.has(id)) findings.add(line, "task-id-twice", { id });
  takenIds.add(id);
  const tests = partsOf(parts, "test").map((part) => readTest(part, context, findings));
  if (tests.length === 0) findings.add(line, "no-test", {});
  return {
    id,
    title,
    tests,
    text: prose.replace(ID_LINE, "").trim(),
    hints: hintsIn(singlePart(parts, "hint", findings).text),
    solution: readFiles(partsOf(parts, "solution"), rows, findings),
  };
}

function versionOfLab({ cluster, chart, setup, tasks }: Omit<Lab, "version">): string {
  const tested = tasks.map(({ id, tests }) => [
    id,
    tests.map(({ repetition, steps }) => [repetition?.over, steps.map(stepText)]),
  ]);
  return versionOf([cluster, setup.map(moveText), tested, ...(chart === undefined ? [] : [chart])]);
}

const outlineOf = (rows: readonly string[], first: number, findings: ProblemCollector): readonly Section[] =>
  readOutline(rows, first, [...LAB_BLOCKS, ...TASK_BLOCKS, "file"], findings, NAMED_BLOCKS);

/** A valid lab's file with a blank line in place of each `solution` block. Its title and version stay the same. */
export function withoutSolutions(file: string): string {
  const { first, rows } = normalizeLessonFile(file);
  const parts = outlineOf(rows, first, new ProblemCollector()).flatMap((section) => section.parts);
  return withoutBlocks(file, partsOf(parts, "solution"));
}

export function readLab(file: string): LabParseResult {
  const findings = new ProblemCollector();
  if (file.length > MAX_FILE_LENGTH) {
    findings.add(1, "long-file", { length: file.length, most: MAX_FILE_LENGTH });
    return { ok: false, problems: findings.problems };
  }
  const { head, first, rows } = normalizeLessonFile(file);
  const { title, subject = "", minutes, cluster, chart } = readFrontMatter(head, findings, "lab");
  const sections = outlineOf(rows, first, findings);
  for (const { isUntitled = false, parts } of sections)
    for (const { block, line } of parts)
      if ((isUntitled ? TASK_BLOCKS : LAB_BLOCKS).includes(block))
        findings.add(line - 1, "misplaced-block", { block, belongsInTask: isUntitled });
  const opening = sections.find(({ isUntitled }) => isUntitled)?.parts ?? [];
  const titled = sections.filter(({ isUntitled }) => !isUntitled);
  if (titled.length === 0) findings.add(first, "no-tasks", {});
  const excess = titled[MAX_TASKS];
  if (excess) findings.add(excess.line, "too-many", { what: "tasks", most: MAX_TASKS });
  const [ownRows, ids] = [rowsOf(file), new Set<string>()];
  const setupPart = singlePart(opening, "setup", findings);
  const setup = readMovesByLine(setupPart.text, setupPart.line, findings);
  const afterSetup = validateSteps(moveSteps(setup), { names: [], seconds: 0 }, findings);
  const context = { workers: cluster.workers, afterSetup };
  const starters = sections.flatMap(({ parts }) => partsOf(parts, "file"));
  const lab = {
    title,
    subject,
    minutes,
    cluster,
    ...(chart !== undefined && { chart }),
    introduction: proseOf(opening, findings),
    downloadNote: singlePart(opening, "download", findings).text.trim(),
    setup: [...setup.values()],
    setupLines: [...setup.keys()],
    starterFiles: readFiles(starters, ownRows, findings),
    tasks: titled.map((section) => readTask(section, context, ids, ownRows, findings)),
  };
  const problems = findings.problems.toSorted((a, b) => a.line - b.line);
  if (!areOnlyLongTexts(problems)) return { ok: false, problems };
  const whole = { ...lab, version: versionOfLab(lab) };
  return problems.length > 0 ? { ok: false, problems, lab: whole } : { ok: true, lab: whole };
}
