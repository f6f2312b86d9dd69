/** Parses a lesson file: front matter, steps under `##` headings, and fenced blocks that control the player. */
import { KNOBS } from "../../../engine/scenarios/experiment";
import { readCauses } from "./cause";
import { readCondition } from "./condition";
import { readEvidence } from "./evidence";
import { readClusterBlock, readFrontMatter, type FrontMatter } from "./front-matter";
import { readHeadLines } from "./head-lines";
import {
  EMPTY_STEP,
  type Answer,
  type KnobQuestion,
  type Check,
  type FollowUp,
  type Lesson,
  type Question,
  type Step,
  type StepDraft,
  type Wait,
  type FailedApproach,
} from "./lesson";
import { readList } from "./list";
import { readMoves, readsCluster } from "./move";
import { filledRows, readOutline, type Part, type Section } from "./outline";
import { normalizeLessonFile } from "./normalize";
import { preventsPlaying, ProblemCollector, type Problem } from "./problem";
import { hasDuplicateChoice, readQuestion } from "./question";
import { readSpan } from "./span";

export type LessonParseResult =
  | { readonly ok: true; readonly lesson: Lesson }
  /** `lesson` is set if all problems are playable. */
  | { readonly ok: false; readonly problems: readonly Problem[]; readonly lesson?: Lesson };

/** Length limits, in characters. They keep a lesson readable in a few minutes, and bound the parsing time. */
export const MAX_FILE_LENGTH = 100_000;
export const MAX_TEXT_LENGTH = 8000;

/** Parsers by block type. Each type may appear once per step. */
const BLOCKS = {
  cluster: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.cluster = readClusterBlock(text, line, findings)),
  setup: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.setup = readMoves(text, line, findings)),
  question: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.question = readQuestion(text, line, findings)),
  break: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.question = readBreak(text, line, findings)),
  check: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.checks = readChecks(text, line, findings)),
  mistake: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.mistakes = readChecks(text, line, findings, "mistake")),
  wait: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.wait = readWait(text, line, findings)),
  ask: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.ask = readKnobQuestion(text, line, findings)),
  wrong: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.wrongWays = readFailedApproaches(text, line, findings)),
  cause: (step: StepDraft, part: Part, findings: ProblemCollector) =>
    void (step.causes = readCauses(part, findings)),
  hint: (step: StepDraft, { text }: Part) => void (step.hint = text),
  do: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.moves = readMoves(text, line, findings)),
  evidence: (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.evidence = readEvidence(text, line, findings)),
  why: (step: StepDraft, { text }: Part) => void (step.why = text),
  "follow-up": (step: StepDraft, { text, line }: Part, findings: ProblemCollector) =>
    void (step.followUp = readFollowUp(text, line, findings)),
  say: (step: StepDraft, { text }: Part) => void (step.say = text),
};
/** Mutually exclusive within a step. */
const QUESTION_BLOCKS: ReadonlySet<string> = new Set(["question", "break"]);
type Block = keyof typeof BLOCKS;
const NAMES = Object.keys(BLOCKS) as readonly Block[];
const LESSON_BLOCKS = NAMES.filter((name) => name !== "wrong" && name !== "cause");
const INCIDENT_BLOCKS = NAMES.filter((name) => !QUESTION_BLOCKS.has(name) && name !== "ask");

export function readLesson(file: string): LessonParseResult {
  const findings = new ProblemCollector();
  if (file.length > MAX_FILE_LENGTH) {
    findings.add(1, "long-file", { length: file.length, most: MAX_FILE_LENGTH });
    return { ok: false, problems: findings.problems };
  }
  const { head, first, rows } = normalizeLessonFile(file);
  const about = readFrontMatter(head, findings);
  const isIncident = about.kind === "incident";
  const sections = readOutline(rows, first, isIncident ? INCIDENT_BLOCKS : LESSON_BLOCKS, findings);
  const steps = sections.map((section) => readStep(section, findings));
  if (steps.length === 0) findings.add(first, "no-steps", {});
  else if (isIncident && (steps.length > 1 || !sections[0]?.parts.some(({ block }) => block === "check")))
    findings.add(sections[1]?.line ?? first, "incident-shape", {});
  const problems = findings.problems.toSorted((a, b) => a.line - b.line);
  const lesson = { ...about, steps };
  if (problems.length === 0) return { ok: true, lesson };
  return { ok: false, problems, ...(!preventsPlaying(problems) && { lesson }) };
}

/** Parses only the front matter, for lesson lists. Five times as fast as a full parse. */
export const frontMatterOf = (file: string): FrontMatter =>
  readFrontMatter(normalizeLessonFile(file).head, new ProblemCollector());

function readStep({ title, parts }: Section, findings: ProblemCollector): Step {
  const step: StepDraft = { ...EMPTY_STEP, title };
  const taken = new Set<string>();
  for (const part of parts) {
    const { block, text, line } = part;
    if (text.length > MAX_TEXT_LENGTH)
      findings.add(line, "long-text", { length: text.length, most: MAX_TEXT_LENGTH });
    else if (block === "") {
      const isHead = [...taken].every((name) => name === "cluster");
      const rest = isHead ? readHeadLines(step, part, findings) : text;
      // Text after the question is shown once it is answered.
      const place = ["question", "break", "check", "do", "wait", "ask"].some((name) => taken.has(name))
        ? "task"
        : "see";
      step[place] = `${step[place]}\n\n${rest}`.trim();
    } else if (taken.has(block) || (QUESTION_BLOCKS.has(block) && step.question !== undefined))
      findings.add(line - 1, "second-block", { block });
    else BLOCKS[block as Block](step, part, findings);
    taken.add(block);
  }
  return step;
}

/** Each answer is followed by its moves. */
function readBreak(text: string, line: number, findings: ProblemCollector): Question | undefined {
  const { before, items } = readList(text, line);
  const answers = items.map(({ text: item, line: at }): Answer => {
    const [answer = "", ...rows] = item.split("\n");
    const moves = readMoves(rows.join("\n"), at + 1, findings);
    // A scenario runs separately: it accepts commands, but cannot be queried.
    if (rows.length === 0 || moves.some(readsCluster))
      findings.add(at, "wrong-field", { field: "break", takes: "$ kubectl …, power off …, wait 30 s" });
    return { text: answer, right: false, moves };
  });
  if (answers.length < 2) return findings.add(line, "no-answers", {});
  return hasDuplicateChoice(answers, line, findings) ? undefined : { text: before, answers };
}

/** Each item is a sentence followed by its moves. */
export function readFailedApproaches(
  text: string,
  line: number,
  findings: ProblemCollector,
): readonly FailedApproach[] {
  const { before, items } = readList(text, line);
  const misfit = { field: "wrong", takes: "- TEXT, $ kubectl …" };
  if (before !== "") findings.add(line, "wrong-field", misfit);
  return items.map(({ text: item, line: at }) => {
    const [input = "", ...rows] = item.split("\n");
    if (rows.length === 0) findings.add(at, "wrong-field", misfit);
    return { text: input, moves: readMoves(rows.join("\n"), at + 1, findings) };
  });
}

/** The first paragraph is the question, and the rest is its answer. */
function readFollowUp(text: string, line: number, findings: ProblemCollector): FollowUp | undefined {
  const [question = "", ...rest] = text.trim().split(/\n\s*\n/);
  if (rest.length === 0) return findings.add(line, "follow-up-shape", {});
  return { question, answer: rest.join("\n\n") };
}

function readWait(text: string, line: number, findings: ProblemCollector): Wait | undefined {
  const input = text.trim();
  const isMost = input.startsWith("up to ");
  const seconds = readSpan(isMost ? input.slice("up to ".length) : input);
  return seconds === undefined ? findings.add(line, "wrong-wait", { text: input }) : { seconds, isMost };
}

/** Parses `replicas of web` or `replicas of shop/web`. */
function readKnobQuestion(text: string, line: number, findings: ProblemCollector): KnobQuestion | undefined {
  const [, number = "", namespace = "default", name = ""] =
    /^(\w+) of (?:([\w.-]+)\/)?([\w.-]+)$/.exec(text.trim()) ?? [];
  const knob = KNOBS.find((candidate) => candidate === number);
  if (knob === undefined || name === "")
    return findings.add(line, "wrong-field", { field: "ask", takes: `${KNOBS.join(", ")} of NAME` });
  return { knob, workload: `Deployment/${namespace}/${name}` };
}

/** The condition is the trailing code span: ``Three pods run `web.ready is 3` ``. */
export function splitCheck(item: string): { readonly text: string; readonly condition: string } | undefined {
  const text = item.replace(/[‘’´']$/, "`");
  const end = text.length - 1;
  const begin = Math.max(...["`", "‘", "´", "’"].map((tick) => text.lastIndexOf(tick, end - 1)));
  if (!text.endsWith("`") || begin < 0) return undefined;
  return { text: text.slice(0, begin).trim(), condition: text.slice(begin + 1, end) };
}

/** The rows of a block that end with a condition, but that the list would drop, or take for a goal's text. */
function strayChecks(text: string, first: number): readonly (Check & { readonly line: number })[] {
  const { items } = readList(text, first);
  const lastRows = new Set(items.map((item) => item.line + item.text.split("\n").length - 1));
  return filledRows({ block: "", text, line: first }).flatMap(({ text: row, line }) => {
    const found = lastRows.has(line) ? undefined : splitCheck(row.trim().replace(/^[-*+]\s*/, ""));
    const condition = found && readCondition(found.condition, line, new ProblemCollector());
    return condition ? { line, text: found.text, condition: { ...condition, isFaulty: true } } : [];
  });
}

/** @param block a `mistake` is evaluated at one instant, so it takes no timing */
export function readChecks(
  text: string,
  first: number,
  findings: ProblemCollector,
  block: "check" | "mistake" = "check",
): readonly Check[] {
  const { items } = readList(text, first);
  if (items.length === 0) findings.add(first, "no-condition", { text });
  const stray = items.length === 0 ? [] : strayChecks(text, first);
  for (const { line } of stray) findings.addPlayable(line, "check-shape", {});
  const listed = items.flatMap(({ text: item, line }): Check[] => {
    const found = splitCheck(item);
    if (found === undefined) {
      findings.add(line, "no-condition", { text: item });
      return [];
    }
    const condition = readCondition(found.condition, line, findings);
    if (condition === undefined) return [];
    if (block === "check" || condition.when.kind === "now") return [{ text: found.text, condition }];
    findings.addPlayable(line, "timed-mistake", { word: condition.when.kind });
    return [{ text: found.text, condition: { ...condition, isFaulty: true } }];
  });
  return [...listed, ...stray];
}
