/** Parses the lecture's source, whose format README.md describes. It is part of the product, so a mistake throws. */
import { DEFAULT_CLUSTER } from "../../../cluster/default-cluster";
import { assert, assertDefined } from "../../../shared/assert";
import { isComponent, type Component } from "../../../shared/contracts/components";
import type { SlideQuestion, SlideText } from "../../../shared/contracts/slides";
import { LOOP_KINDS, viewOfPath, type ViewState } from "../../../shared/contracts/views";
import { readCondition } from "../format/condition";
import { readClusterBlock } from "../format/front-matter";
import { readList } from "../format/list";
import { readMoves } from "../format/move";
import { readOutline, type Part, type Section } from "../format/outline";
import { ProblemCollector } from "../format/problem";
import type { Lecture, LectureSlide, LectureStep } from "./lecture";

const TEXT_BLOCKS = ["captions", "question", "say", "description", "buttons"];
const BLOCKS = [...TEXT_BLOCKS, "slide", "cluster", "setup", "do", "figure", "steps"];
const SMALL_CLUSTER = { ...DEFAULT_CLUSTER, masters: 1, workers: 2, traffic: 0 };

const blockOf = ({ parts, line }: Section, block: string): Part =>
  parts.find((part) => part.block === block) ?? { block, text: "", line };
const paragraphsOf = (text: string): string[] => text.split("\n\n").filter(Boolean);
const unwrap = (text: string): string => text.replaceAll(/(?<!\n)\n(?!\n)/g, " ");
const namesOf = (list = ""): string[] => list.split(/, ?/).filter(Boolean);

type Fields = Readonly<Record<string, string | undefined>>;

const fieldsOf = (pairs: readonly string[], separator: string): Fields =>
  Object.fromEntries(
    pairs.map((pair) => pair.split(separator)).map(([name = "", value = ""]) => [name, value]),
  );

function componentOf(name: string): Component {
  assert(isComponent(name), `unknown component ${name}`);
  return name;
}

function viewOf({ show = "loops", loops }: Fields, parts: readonly Component[]): ViewState {
  const view = assertDefined(viewOfPath(show), `unknown view ${show}`);
  const kinds = namesOf(loops).map((name) =>
    assertDefined(
      LOOP_KINDS.find((kind) => kind === name),
      `unknown loop ${name}`,
    ),
  );
  return view.view === "loops" ? { ...view, parts, loops: kinds } : view;
}

function captionOf(paragraph: string | undefined): SlideText {
  const [sentence = "", more = ""] = assertDefined(paragraph, "a step has no caption").split("\n");
  return { sentence, more };
}

function questionOf({ text, line }: Part): SlideQuestion | undefined {
  if (text === "") return undefined;
  const { before, items } = readList(text, line);
  return {
    text: before,
    answers: items.map((item) => item.text),
    right: items.findIndex(({ ticked }) => ticked),
  };
}

function buttonsOf(source: Section, words: Section): LectureSlide["buttons"] {
  const labels = blockOf(words, "buttons").text.split("\n").filter(Boolean);
  const moves = paragraphsOf(blockOf(source, "figure").text);
  assert(labels.length === moves.length, `${words.title}: each button needs one label`);
  return moves.map((move, index) => ({ label: labels[index] ?? "", move }));
}

function stepsOf(
  source: Section,
  words: Section,
  viewWith: (options: Fields) => ViewState,
  findings: ProblemCollector,
): readonly LectureStep[] {
  const captions = paragraphsOf(blockOf(words, "captions").text);
  const block = blockOf(source, "steps");
  const steps = readList(block.text, block.line).items.map(({ text, line }): LectureStep => {
    const [head = "", ...claims] = text
      .split("`")
      .map((part) => part.trim())
      .filter(Boolean);
    const [at = "", ...rest] = head.split(" ");
    const options = fieldsOf(rest, "=");
    const { inside, station, stop } = options;
    return {
      at,
      text: "text" in options ? captionOf(captions.shift()) : undefined,
      view: viewWith(options),
      inside: inside ? { component: componentOf(inside), station: Number(station) } : undefined,
      stop: stop ? Number(stop) : undefined,
      showsStatus: "status" in options,
      claims: claims.flatMap((claim) => readCondition(claim, line, findings) ?? []),
    };
  });
  assert(captions.length === 0, `${words.title}: a caption has no step`);
  return steps;
}

/** @param translation has the same sections, with only their text */
export function readLecture(english: string, translation?: string): Lecture {
  const findings = new ProblemCollector();
  const sources = readOutline(english.split(/\r?\n/), 1, BLOCKS, findings);
  const [head, ...texts] = translation
    ? readOutline(translation.split(/\r?\n/), 1, TEXT_BLOCKS, findings)
    : sources;
  assert(head !== undefined && texts.length === sources.length - 1, "the translation has other sections");
  let parts: readonly Component[] = [];
  const slides = sources.slice(1).map((source, index): LectureSlide => {
    const words = texts[index] ?? source;
    const fields = fieldsOf(blockOf(source, "slide").text.split("\n"), ": ");
    const { id = "", lesson = "", minutes, adds } = fields;
    const newParts = namesOf(adds).map(componentOf);
    parts = [...parts, ...newParts];
    const [cluster, setup, moves] = [
      blockOf(source, "cluster"),
      blockOf(source, "setup"),
      blockOf(source, "do"),
    ];
    const steps = stepsOf(source, words, (options) => viewOf({ ...fields, ...options }, parts), findings);
    return {
      ...{ id, lesson, steps, title: words.title, minutes: Number(minutes), text: steps[0]?.text },
      question: questionOf(blockOf(words, "question")),
      prose: blockOf(words, "").text,
      alt: unwrap(blockOf(words, "description").text),
      notes: unwrap(blockOf(words, "say").text),
      cluster: cluster.text ? readClusterBlock(cluster.text, cluster.line, findings) : SMALL_CLUSTER,
      view: { ...viewOf(fields, parts), ...(adds && { newParts }) },
      moves: {
        setup: readMoves(setup.text, setup.line, findings),
        played: readMoves(moves.text, moves.line, findings),
      },
      buttons: buttonsOf(source, words),
    };
  });
  assert(findings.problems.length === 0, `invalid lecture: ${JSON.stringify(findings.problems)}`);
  const description = unwrap(blockOf(head, "description").text);
  return { title: head.title, description, intro: blockOf(head, "").text, slides };
}
