/** Lists the values that matter in one box for each source. */
import type { ChartRender, ChartValue, ValueOrigin, ValueSource } from "../../shared/contracts/chart-render";
import { shorten } from "../../shared/text/shorten";
import { parseValuePath, SET_PAIR } from "../../shared/text/value-path";
import { overlaps } from "./focus";
import { MAX_ROWS, wrappedRows } from "./sizes";
import type { SourceBox, ValueLine } from "./types";

const MAX_TEXT_LENGTH = 64;
/** The rows that a further box takes for its heading, padding and gap. */
const BOX_ROWS = 2;

export interface ListedValue extends Pick<ValueLine, "target" | "readIn"> {
  readonly value: ChartValue;
  readonly isMarked: boolean;
}

/** A key with a number, a quoted string or a list in brackets, which cannot continue on the next line. */
const WRITTEN_SCALAR = /^\s*(?:- )?([\w-]+):\s+([-+]?\.?\d[\w.+-]*|"[^"]*"|'[^']*'|\[[^#[\]]*\])\s*(?:#.*)?$/;

const asYaml = (step: string | number): string => (typeof step === "number" ? "-" : `${step}:`);

/** Shows a scalar as it was written, since YAML reads `1.20` as 1.2. */
function textOf({ kind, name, text }: ValueSource, path: string, { line, value }: ValueOrigin): string {
  if (kind === "flag") {
    const pairs = name === "--set" || name === "--set-string" ? [...text.matchAll(SET_PAIR)] : [];
    return `${path}=${pairs.findLast(([, key]) => key === path)?.[3] ?? value}`;
  }
  const [, key, written] = WRITTEN_SCALAR.exec(text.split("\n")[line - 1] ?? "") ?? [];
  const last = parseValuePath(path).at(-1) ?? "";
  return `${asYaml(last)} ${written !== undefined && key === last ? written : value}`;
}

/** Puts a file's lines below their parent keys: `image.tag: 1` would not work there. */
function nested(lines: readonly ValueLine[]): readonly ValueLine[] {
  return lines.map((line, index) => {
    const above = parseValuePath(line.path).slice(0, -1);
    const before = parseValuePath(lines[index - 1]?.path ?? "").slice(0, -1);
    const first = above.findIndex((step, depth) => step !== before[depth]);
    const parents = first < 0 ? [] : above.slice(first).map(asYaml);
    return above.length === 0 ? line : { ...line, parents, depth: above.length };
  });
}

type PlacedLine = ValueLine & Pick<ValueOrigin, "source"> & { readonly order: number };

function linesOf(render: ChartRender, { value, isMarked, ...links }: ListedValue): readonly PlacedLine[] {
  const { path, origins, isUsed } = value;
  return origins.flatMap((origin, index): PlacedLine[] => {
    const source = render.sources[origin.source];
    if (!source) return [];
    const isMerged = origins.slice(0, index + 1).every((one) => one.value.startsWith("{"));
    const isOverridden = index > 0 && !isMerged;
    const state = isOverridden ? "overridden" : !isUsed ? "unused" : isMarked ? "marked" : undefined;
    const text = shorten(textOf(source, path, origin), MAX_TEXT_LENGTH);
    const place = {
      source: origin.source,
      order: source.kind === "flag" ? source.text.indexOf(`${path}=`) : origin.line,
    };
    return [
      { path, text, ...place, ...(state && { state }), ...(index === 0 && state === "marked" && links) },
    ];
  });
}

function failedLine({ sources, error }: ChartRender): readonly PlacedLine[] {
  const source = sources.findIndex(({ name }) => name === error?.file);
  const order = error?.line ?? 0;
  const text = sources[source]?.text.split("\n")[order - 1]?.trim();
  return text ? [{ path: "", text: shorten(text, MAX_TEXT_LENGTH), state: "failed", source, order }] : [];
}

/** Repeated flags of one name share a box. A source is left out only if none of its values is drawn. */
function boxesOf({ sources, values }: ChartRender, lines: readonly PlacedLine[]): readonly SourceBox[] {
  const boxOf = sources.map(({ kind, name }, index) =>
    kind === "flag" ? sources.findIndex((other) => other.kind === kind && other.name === name) : index,
  );
  return sources.flatMap(({ kind, name }, box) => {
    const own = lines
      .filter(({ source }) => boxOf[source] === box)
      .toSorted((a, b) => a.source - b.source || a.order - b.order)
      .map(({ source: _source, order: _order, ...line }) => line);
    if (own.length === 0) return [];
    const omitted = values.filter(
      ({ path, origins }) =>
        origins.some(({ source, value }) => boxOf[source] === box && !value.startsWith("{")) &&
        !own.some((line) => line.path !== "" && overlaps(path, line.path)),
    );
    return { kind, name, lines: kind === "flag" ? own : nested(own), omitted: omitted.length };
  });
}

function heightOf(boxes: readonly SourceBox[], width: number): number {
  const rowsOf = ({ text, state, readIn, parents = [], depth = 0 }: ValueLine): number =>
    parents.length +
    wrappedRows(text.length > width ? text.replace("=", "= ") : text, width - 2 * depth) +
    Number(state === "unused" || readIn !== undefined);
  return boxes.reduce(
    (sum, { lines, omitted }) =>
      lines.reduce((rows, line) => rows + rowsOf(line), sum + BOX_ROWS + Math.sign(omitted)),
    -BOX_ROWS,
  );
}

/** @param listed the most important first; a value is drawn with all its origins, or not at all */
export function sourceBoxes(
  render: ChartRender,
  listed: readonly ListedValue[],
  width: number,
): readonly SourceBox[] {
  let lines = failedLine(render);
  for (const one of listed.slice(0, 2 * MAX_ROWS)) {
    const next = [...lines, ...linesOf(render, one)];
    if (lines.length === 0 || heightOf(boxesOf(render, next), width) <= MAX_ROWS) lines = next;
  }
  return boxesOf(render, lines);
}
