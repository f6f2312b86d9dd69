/** Sets chosen lines of a template beside their result, and folds the others. */
import type { Columns, RenderedTemplate, ResultLine } from "../../shared/contracts/chart-render";
import { isFold } from "./sizes";
import type { ChartRow, CodeLine, Fold, Span } from "./types";

/** A longer line ends with an ellipsis. */
const MAX_LINE_LENGTH = 130;
/** In such a line, this much is kept of the text before the first mark. */
const MAX_LEAD = 40;
/** Deeper indentation would leave a column no room. */
const MAX_INDENT = 16;

/** Template lines by their number, and result lines by their index. */
export type Selection = Readonly<Record<keyof ChartRow, readonly number[]>>;

/** The lines from `first` to `last`, which wrote the result from the index `from` up to `to`. */
type Block = Readonly<Record<"first" | "last" | "from" | "to", number>>;

/** The indices of the marked actions, and of the result's lines in which their output is marked. */
export type Marks = Readonly<Record<"actions" | "results", ReadonlySet<number>>>;

type Part = Columns & { readonly action: number };

export const indentOf = (text: string): number => text.length - text.trimStart().length;

/** One block for each line, except that a loop's lines share one, since the result returns to them. */
function blocksOf(count: number, result: readonly ResultLine[]): readonly Block[] {
  const blocks: Block[] = [];
  const extendTo = (line: number, index: number): void => {
    for (let next = (blocks.at(-1)?.last ?? 0) + 1; next <= line; next++)
      blocks.push({ first: next, last: next, from: index, to: index });
  };
  for (const [index, { line }] of result.entries()) {
    extendTo(line, index);
    const merged = blocks.splice(blocks.findLastIndex(({ first }) => first <= line));
    const [head, tail] = [merged[0], merged.at(-1)];
    if (head && tail) blocks.push({ ...head, last: tail.last, to: index + 1 });
  }
  extendTo(count, result.length);
  return blocks;
}

function shortened(spans: readonly Span[]): readonly Span[] {
  const textOf = (some: readonly Span[]): string => some.map(({ text }) => text).join("");
  if (textOf(spans).length <= MAX_LINE_LENGTH) return spans;
  const first = Math.max(
    0,
    spans.findIndex(({ kind }) => kind === "marked"),
  );
  return [...cut(spans.slice(0, first), MAX_LEAD), ...cut(spans.slice(first), MAX_LINE_LENGTH - MAX_LEAD)];
}

function cut(spans: readonly Span[], length: number): readonly Span[] {
  let free = length;
  return spans.flatMap((span) => {
    const text = span.text.length > free ? `${span.text.slice(0, free)}…` : span.text;
    const isKept = free >= 0;
    free -= span.text.length;
    return isKept ? { ...span, text } : [];
  });
}

/** Removes the indentation that all drawn lines of both columns share, so that deep lines need not wrap. */
function dedented(rows: readonly ChartRow[]): readonly ChartRow[] {
  const items = rows.flatMap(({ template, result }) => [...template, ...result]);
  const indents = items.flatMap((item) => (isFold(item) || item.spans.length === 0 ? [] : item.indent));
  const shared = Math.min(MAX_INDENT, ...indents);
  const shifted = (cell: ChartRow["result"]): ChartRow["result"] =>
    cell.map((item) => ({ ...item, indent: Math.max(0, item.indent - shared) }));
  return rows.map(({ template, result }) => ({ template: shifted(template), result: shifted(result) }));
}

export class Listing {
  readonly lines: readonly string[];
  readonly result: readonly ResultLine[];
  readonly #blocks: readonly Block[];
  readonly #actions: ReadonlyMap<number, readonly Part[]>;
  readonly #written: ReadonlyMap<number, readonly number[]>;
  readonly #marks: Marks;

  constructor({ text, actions, result = [] }: RenderedTemplate, marks: Marks) {
    this.lines = text.replace(/\r?\n$/, "").split(/\r?\n/);
    this.result = result;
    this.#blocks = blocksOf(this.lines.length, result);
    this.#actions = Map.groupBy(
      actions.map((one, action) => ({ ...one, action })),
      ({ line }) => line,
    );
    this.#written = Map.groupBy([...result.keys()], (index) => result[index]?.line ?? 0);
    this.#marks = marks;
  }

  /** The indices of the result's lines that a line wrote. */
  writtenBy(line: number): readonly number[] {
    return this.#written.get(line) ?? [];
  }

  /** The first and the last line of the loop that a line is in, or else that line twice. */
  extentOf(line: number): readonly [first: number, last: number] {
    const block = this.#blocks.find(({ last }) => line <= last);
    return [block?.first ?? line, block?.last ?? line];
  }

  rowsOf(selection: Selection): readonly ChartRow[] {
    const [lines, indices] = [selection.template, selection.result].map((list) =>
      [...new Set(list)].toSorted((a, b) => a - b),
    );
    const shown = new Set(lines?.flatMap((line) => this.#blocks.find(({ last }) => line <= last) ?? []));
    const rows: ChartRow[] = [];
    const add = ({ first, last, from, to }: Block): void => {
      if (last < first) return;
      rows.push({
        template: this.#cell(first, last + 1, lines ?? [], (line) => this.#templateLine(line)),
        result: this.#cell(from, to, indices ?? [], (index) => this.#resultLine(index)),
      });
    };
    let next = { first: 1, from: 0 };
    for (const block of shown) {
      add({ ...next, last: block.first - 1, to: block.from });
      add(block);
      next = { first: block.last + 1, from: block.to };
    }
    add({ ...next, last: this.lines.length, to: this.result.length });
    return dedented(rows);
  }

  #cell(
    from: number,
    to: number,
    chosen: readonly number[],
    lineAt: (at: number) => CodeLine,
  ): ChartRow["result"] {
    const items: (CodeLine | Fold)[] = [];
    let next = from;
    for (const at of [...chosen.filter((one) => one >= from && one < to), to]) {
      if (at > next) items.push({ folded: at - next, indent: lineAt(next).indent });
      if (at < to) items.push(lineAt(at));
      next = at + 1;
    }
    return items;
  }

  #templateLine(line: number): CodeLine {
    return this.#codeLine(line, this.lines[line - 1] ?? "", this.#actions.get(line) ?? [], true);
  }

  #resultLine(index: number): CodeLine {
    const { line = 0, text = "", parts = [] } = this.result[index] ?? {};
    return this.#codeLine(line, text, parts, this.#marks.results.has(index));
  }

  #codeLine(line: number, whole: string, parts: readonly Part[], canMark: boolean): CodeLine {
    const text = whole.trimEnd();
    const spans: Span[] = [];
    let next = indentOf(text);
    const add = (to: number, kind?: Span["kind"]): void => {
      if (Math.min(to, text.length) > next) spans.push({ text: text.slice(next, to), ...(kind && { kind }) });
      next = Math.max(next, to);
    };
    for (const { from, to, action } of parts.toSorted((a, b) => a.from - b.from)) {
      add(from);
      add(to, canMark && this.#marks.actions.has(action) ? "marked" : "action");
    }
    add(text.length);
    return { line, indent: Math.min(indentOf(text), MAX_INDENT), spans: shortened(spans) };
  }
}
