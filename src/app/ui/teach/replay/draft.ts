/** The text that the teacher edits: a small deck with only a slide's cluster and moves. */
import { DEFAULT_CLUSTER } from "../../../../cluster/default-cluster";
import { replayMessages } from "../../../i18n/replay";
import type { SlideScript, WrittenSlide } from "../../../lessons/deck/deck";
import { outlineOfDeck } from "../../../lessons/deck/read-deck";
import { readMoves, type Move } from "../../../lessons/format/move";
import { ProblemCollector } from "../../../lessons/format/problem";
import type { ClusterConfig } from "../../../worker/protocol/protocol";
import { parseDeck, problemText, type Deck } from "../deck/deck-list";
import { blocksOf, rowsOf } from "../deck/edits";
import { toYaml } from "../../core/components/to-yaml";

export interface DraftError {
  /** From 1. */
  readonly line: number;
  readonly message: string;
}

export interface Draft {
  readonly script: SlideScript;
  /** Each move's first line, from 1. */
  readonly lines: ReadonlyMap<Move, number>;
  /** If there is one, the script is incomplete. */
  readonly errors: readonly DraftError[];
}

/** The default Deployment has no manifest in a deck. Each move states one of its values, unless the slide sets it. */
const WEB_MOVES = [
  { text: "scale web to 3", setBy: /^scale web |replicas/ },
  { text: "$ kubectl set image deployment/web web=kubarium/web:1.0", setBy: /image/ },
];
/** The slide's own moves expect a Deployment that has settled. */
const WEB_WAITS = "wait 1 s\nwait until web.rolling is no\nwait 5 s";
const NAMES_WEB = /^scale web |\bdeploy(?:ments?)?[ /]web\b|\bname: web\b/;

const movesOf = (text: string): readonly Move[] => readMoves(text, 1, new ProblemCollector());

export const actionText = (move: Move): string =>
  move.kind === "typed" ? move.line : move.kind === "done" ? move.text : "";

/** `setup` and `do` of each earlier slide, and then the slide's own. */
export const blocksOfScript = (script: SlideScript): readonly (readonly Move[])[] =>
  [...script.earlier, script].flatMap(({ setup, played }) => [setup, played]);

function webRows(script: SlideScript): readonly string[] {
  const { workload, empty } = script.cluster;
  if (workload === "none" || empty) return [];
  const setup = (script.earlier[0] ?? script).setup.map(actionText).filter((text) => NAMES_WEB.test(text));
  return WEB_MOVES.filter(({ setBy }) => !setup.some((text) => setBy.test(text))).map(({ text }) => text);
}

function clusterRows({ seed, cloud, machines, ...rest }: ClusterConfig): readonly string[] {
  const { masters, workers, ...others } = rest;
  // Listed machines imply their count.
  const lists = (role: string): boolean => machines?.some((one) => one.role === role) === true;
  const config = {
    ...(!lists("master") && { masters }),
    ...(!lists("worker") && { workers }),
    ...others,
    ...(seed !== DEFAULT_CLUSTER.seed && { seed }),
    ...(cloud !== DEFAULT_CLUSTER.cloud && { cloud }),
  };
  const flow = (value: object): string => toYaml(value, { collectionStyle: "flow" }).trim();
  if (!machines) return [flow(config)];
  return [toYaml(config).trim(), "machines:", ...machines.map((machine) => `  - ${flow(machine)}`)];
}

/** The fence is longer than any in the rows, which a here-document may have. */
function block(name: string, rows: readonly string[]): string {
  const text = rows.join("\n");
  const fence = "`".repeat((text.match(/`+/g) ?? []).reduce((max, run) => Math.max(max, run.length + 1), 3));
  return `${fence}${name}\n${text}\n${fence}`;
}

export function draftOf({ text, slides }: Deck, slide: WrittenSlide): string {
  const { script } = slide;
  const { sections } = outlineOfDeck(text, new ProblemCollector());
  const chain = [...script.earlier, script].map(({ setup }) =>
    slides.findIndex(({ written }) => written.script.setup === setup),
  );
  const rows = chain.flatMap((index, i) => {
    const written = (name: string): string[] =>
      sections[index]?.parts.filter((part) => part.block === name).map((part) => part.text) ?? [];
    const [setup, played] = [[...(i === 0 ? webRows(script) : []), ...written("setup")], written("do")];
    const isLast = i === chain.length - 1;
    return [
      `## ${slides[index]?.title}`,
      i === 0 ? block("cluster", clusterRows(script.cluster)) : "cluster: previous",
      ...(setup.length > 0 || isLast ? [block("setup", setup)] : []),
      ...(played.length > 0 || isLast ? [block("do", played)] : []),
    ];
  });
  return rows.join("\n");
}

/** The parser would take these lines as prose, and ignore them. */
function strayLines(text: string): readonly number[] {
  const rows = rowsOf(text);
  for (const { name, open, close } of blocksOf(rows))
    if (name in replayMessages().blocks) rows.fill("", open, close + 1);
  return rows.flatMap((row, i) => (/^(?:\s*$|## |cluster: previous$)/.test(row) ? [] : i + 1));
}

/** Drops the moves that only state a value of the default Deployment, and waits for those that change one. */
function withWebSettled(setup: readonly Move[], written: SlideScript): readonly Move[] {
  const stated = movesOf(webRows(written).join("\n")).map(actionText);
  const stemOf = (text: string): string => text.replace(/[^ =]*$/, "");
  const length = setup.findIndex(
    (move, i) => i >= stated.length || !stated.map(stemOf).includes(stemOf(actionText(move))),
  );
  const leading = length < 0 ? setup : setup.slice(0, length);
  const changed = leading.filter((move) => !stated.includes(actionText(move)));
  return [...changed, ...(changed.length > 0 ? movesOf(WEB_WAITS) : []), ...setup.slice(leading.length)];
}

export function readDraft(text: string, written: SlideScript): Draft {
  const { slides, problems } = parseDeck(text);
  const lines = new Map<Move, number>();
  for (const { script, moveRows, lines: own } of slides)
    for (const name of ["setup", "played"] as const)
      for (const [i, move] of script[name].entries()) lines.set(move, own.first + (moveRows[name][i] ?? 0));
  const parsed = [...problems, ...slides.flatMap((slide) => slide.problems)]
    .filter(({ key }) => key !== "broken-previous")
    .map((problem) => ({ line: problem.line, message: problemText(problem) }));
  const stray = strayLines(text).map((line) => ({ line, message: replayMessages().outside }));
  const { cluster, earlier, ...own } = slides.at(-1)?.script ?? {
    ...written,
    earlier: [],
    setup: [],
    played: [],
  };
  const [first, ...later] = [...earlier, own];
  const chain = [{ ...first, setup: withWebSettled(first.setup, written) }, ...later];
  const script = { cluster, ...(chain.at(-1) ?? own), earlier: chain.slice(0, -1) };
  return { script, lines, errors: parsed.length > 0 ? parsed : stray };
}
