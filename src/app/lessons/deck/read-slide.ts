/** Parses one section of a deck. */
import { DECK_LIMITS, type SlideBody, type SlideQuestion } from "../../../shared/contracts/slides";
import { normalizeCode } from "../../../shared/text/typography";
import type { ClusterConfig } from "../../worker/protocol/protocol";
import { readClusterBlock } from "../format/front-matter";
import { readMoves, readMovesByLine, type Move } from "../format/move";
import type { Part, Section } from "../format/outline";
import { ProblemCollector } from "../format/problem";
import { readQuestion } from "../format/question";
import type { SlideScript, WrittenSlide } from "./deck";
import { readHead } from "./head-lines";
import { readItems } from "./items";
import { readSteps, type StepContext } from "./read-steps";

export interface SlideContext extends StepContext {
  /** The deck's own. */
  readonly cluster: ClusterConfig;
  readonly earlierSlides: readonly WrittenSlide[];
}

/** Each slide of a chain runs the moves of all earlier ones. */
const MAX_CHAIN = 4;
/** The limit of a saved session. */
const MAX_DAYS = 30;
/** As in a lesson, this bounds the parsing time. */
const MAX_BLOCK_LENGTH = 100_000;
const PICTURE_BLOCKS = ["cluster", "setup", "do", "steps", "session"];

const unwrap = (text: string): string =>
  text
    .split("\n")
    .flatMap((row) => row.trim() || [])
    .join(" ");

function checkLength(text: string, most: number, line: number, findings: ProblemCollector): boolean {
  if (text.length > most) findings.add(line, "long-text", { length: text.length, most });
  return text.length <= most;
}

function blocksOf({ parts }: Section, findings: ProblemCollector): ReadonlyMap<string, Part> {
  const blocks = new Map<string, Part>();
  for (const part of parts) {
    const { block, text, line } = part;
    if (block !== "session" && !checkLength(text, MAX_BLOCK_LENGTH, line, findings)) continue;
    if (blocks.has(block)) findings.add(line - 1, "repeated-block", { block });
    else if (block !== "") blocks.set(block, part);
  }
  return blocks;
}

function questionOf({ text, line }: Part, findings: ProblemCollector): SlideQuestion | undefined {
  const question = readQuestion(text, line, findings);
  if (!question) return undefined;
  const answers = question.answers.map((answer) => unwrap(answer.text));
  if (answers.length > DECK_LIMITS.answers)
    findings.add(line, "too-many", { what: "answers", most: DECK_LIMITS.answers });
  for (const words of [question.text, ...answers]) checkLength(words, DECK_LIMITS.sentence, line, findings);
  return { text: unwrap(question.text), answers, right: question.answers.findIndex(({ right }) => right) };
}

function buttonsOf(block: Part, findings: ProblemCollector): WrittenSlide["buttons"] {
  const { items, stray } = readItems(block);
  if (stray) findings.addPlayable(stray.line, "wrong-field", { field: "buttons", takes: "- LABEL" });
  return items.map(({ text: label, line, below }) => {
    const move = below.map(({ text }) => text.replace(/^(?: {2}|\t)/, "")).join("\n");
    readMoves(move, line + 1, findings);
    return { label, move };
  });
}

type Start = Pick<SlideScript, "cluster" | "earlier"> & Pick<WrittenSlide, "continues">;

/** @param title of the slide to continue; by default the last one that is no text slide */
function continuedStart({ text, line }: Part, title: string | undefined, context: SlideContext): Start {
  const { findings, cluster, earlierSlides, first } = context;
  const plain = (words: string): string => normalizeCode(words).trim();
  const index = earlierSlides.findLastIndex(
    (slide) => !slide.body && (title === undefined || plain(slide.title) === plain(title)),
  );
  const source = earlierSlides[index];
  if (!source || source.session !== undefined) {
    if (title === undefined) findings.add(line, "no-previous", {});
    else findings.add(line, "no-such-slide", { title });
    return { cluster, earlier: [] };
  }
  const row = line - first + text.split("\n").findIndex((one) => one.trim() !== "");
  const continues = { index, row, isNamed: title !== undefined };
  const { earlier, setup, played } = source.script;
  if (source.isBroken) findings.add(line, "broken-previous", { title: source.title });
  else if (earlier.length + 2 > MAX_CHAIN) findings.add(line, "long-chain", { most: MAX_CHAIN });
  else return { cluster: source.script.cluster, earlier: [...earlier, { setup, played }], continues };
  return { cluster, earlier: [], continues };
}

function startOf(choice: Part | undefined, context: SlideContext): Start {
  const { findings, cluster } = context;
  if (!choice) return { cluster, earlier: [] };
  const value = choice.text.trim();
  const title = /^from +(\S.*)$/.exec(value)?.[1];
  if (value === "previous" || title !== undefined) return continuedStart(choice, title, context);
  if (value.includes(":") || value === "")
    return { cluster: readClusterBlock(choice.text, choice.line, findings), earlier: [] };
  findings.add(choice.line, "wrong-field", {
    field: "cluster",
    takes: "previous, from TITLE, { masters: 1, workers: 2 }",
  });
  return { cluster, earlier: [] };
}

function scriptOf(
  blocks: ReadonlyMap<string, Part>,
  choice: Part | undefined,
  context: SlideContext,
): Pick<WrittenSlide, "script" | "moveRows" | "continues"> {
  const { findings, first } = context;
  const movesOf = (block: Part | undefined): ReadonlyMap<number, Move> =>
    readMovesByLine(block?.text ?? "", block?.line ?? 0, findings);
  const rowsOf = (moves: ReadonlyMap<number, Move>): number[] =>
    Array.from(moves.keys(), (line) => line - first);
  const [before, during] = [movesOf(blocks.get("setup")), movesOf(blocks.get("do"))];
  const { continues, ...start } = startOf(choice, context);
  const script = { ...start, setup: [...before.values()], played: [...during.values()] };
  const moves = [...script.earlier, script].flatMap(({ setup, played }) => [...setup, ...played]);
  const seconds = moves.reduce((sum, move) => sum + (move.kind === "wait" ? move.seconds : 0), 0);
  if (seconds >= MAX_DAYS * 24 * 3600)
    findings.add((blocks.get("do") ?? blocks.get("setup"))?.line ?? first, "too-many", {
      what: "days",
      most: MAX_DAYS,
    });
  return { script, continues, moveRows: { setup: rowsOf(before), played: rowsOf(during) } };
}

/** The text after a question may explain its answer, so only the handout has it. */
function textOf(
  parts: readonly Part[],
  question: Part | undefined,
  layout: Omit<SlideBody, "markdown">,
): Pick<WrittenSlide, "body" | "prose"> {
  const end = question ? parts.indexOf(question) : parts.length;
  const proseOf = (some: readonly Part[]): string => readHead(some, new ProblemCollector()).prose;
  return { body: { markdown: proseOf(parts.slice(0, end)), ...layout }, prose: proseOf(parts.slice(end)) };
}

export function readSlide(
  section: Section,
  context: SlideContext,
): Omit<WrittenSlide, "lines" | "problems" | "isBroken"> {
  const { findings, first, original } = context;
  const blocks = blocksOf(section, findings);
  const parts = section.parts.filter(({ text }) => text.length <= MAX_BLOCK_LENGTH);
  const { head, prose } = readHead(parts, findings);
  const [say, question, steps, buttons, session] = ["say", "question", "steps", "buttons", "session"].map(
    (name) => blocks.get(name),
  );
  const cluster = blocks.get("cluster") ?? head.cluster;
  if (head.cluster && cluster !== head.cluster)
    findings.add(head.cluster.line, "repeated-block", { block: "cluster" });
  const beside = session && (cluster ?? blocks.get("setup") ?? blocks.get("do"));
  if (beside) findings.add(beside.line, "beside-session", { block: beside.block });
  const title = section.title.replaceAll(/\\([\\#]|$)/g, "$1");
  const notes =
    say?.text
      .split("\n")
      .map((_, i) => original(say.line + i))
      .join("\n")
      .trim() ?? "";
  checkLength(title, DECK_LIMITS.title, first, findings);
  checkLength(notes, DECK_LIMITS.notes, say?.line ?? first, findings);
  const isText =
    !cluster && Object.keys(head.picture).length === 0 && !PICTURE_BLOCKS.some((name) => blocks.has(name));
  const isTitle = /^\s*#(?!#)/.test(original(first)) || (prose === "" && !question);
  const reveal = head.reveal && { reveal: head.reveal };
  return {
    title,
    notes,
    id: head.id ?? "",
    lesson: head.lesson ?? "",
    minutes: head.minutes,
    isSkipped: head.isSkipped === true,
    picture: head.picture,
    question: question && questionOf(question, findings),
    ...(isText ? textOf(parts, question, { isTitle, ...reveal }) : { body: undefined, prose }),
    session: session?.text.replaceAll(/\s/g, ""),
    ...scriptOf(blocks, cluster, context),
    steps: (steps ? readSteps(steps, question !== undefined, context) : []).map((step) =>
      step.body ? { ...step, body: { ...step.body, ...reveal } } : step,
    ),
    alt: unwrap(blocks.get("description")?.text ?? ""),
    ...(head.figureHeight && { figureHeight: head.figureHeight }),
    buttons: buttons ? buttonsOf(buttons, findings) : [],
  };
}
