/** Builds the chart picture from the last Helm command that rendered a chart. */
import type { Cluster } from "../../cluster/cluster";
import type { ChartRender, ChartValue, RenderedTemplate } from "../../shared/contracts/chart-render";
import { CHART_CHOICE } from "../../shared/contracts/chart-choice";
import { isWithin } from "../../shared/kubernetes/field-path";
import { loggedRenders } from "../../tools/kubectl/chart-log";
import { excerptOf, type Subjects } from "./excerpt";
import {
  changedLines,
  focusOf,
  isUserSet,
  mainTemplate,
  overlaps,
  readersOf,
  resultsOf,
  type Focus,
} from "./focus";
import { Listing, type Marks } from "./listing";
import { isFold, MAX_ROWS, sizeOf, TOTAL_WIDTH, wrappedRows } from "./sizes";
import type { ChartExcerpt, ChartPicture, ChartQuery, ChartRow, SourceBox } from "./types";
import { sourceBoxes, type ListedValue } from "./values";

/** The gap between two columns has room for this many. */
const MAX_ARROWS = 3;
/** In characters. */
const MIN_WIDTH = { values: 14, template: 26, result: 18, error: 28 };
const MAX_VALUES_WIDTH = 24;
/** Of a longer message, the place at its start and the cause at its end are kept. */
const MESSAGE = { start: 80, end: 180 };

const NO_TEMPLATE: RenderedTemplate = { name: "", text: "", actions: [] };

const linesOf = ({ actions }: RenderedTemplate, indices: readonly number[]): readonly number[] => [
  ...new Set(indices.flatMap((index) => actions[index]?.line ?? [])),
];

const drawnLines = (rows: readonly ChartRow[], side: keyof ChartRow, onlyMarked = false): readonly number[] =>
  rows
    .flatMap((row) => row[side])
    .flatMap((item) =>
      isFold(item) || (onlyMarked && !item.spans.some(({ kind }) => kind === "marked")) ? [] : item.line,
    );

function errorOf({ error }: ChartRender, template: string): ChartExcerpt["error"] {
  if (!error) return undefined;
  const text = error.message.replaceAll(/\s+/g, " ").trim();
  const isLong = text.length > MESSAGE.start + MESSAGE.end;
  const line = [error, error.caller].find((place) => place?.file === template)?.line;
  return {
    message: isLong ? `${text.slice(0, MESSAGE.start)} … ${text.slice(-MESSAGE.end)}` : text,
    ...(line !== undefined && { line }),
  };
}

/** The marked actions, and the lines in the order of their importance. */
function subjectsOf(
  render: ChartRender,
  template: RenderedTemplate,
  focus: Focus,
  errorLine: number | undefined,
): Subjects & { readonly marks: Marks } {
  const { actions, result = [] } = template;
  const changed = changedLines(template, focus);
  const changes = changed.flatMap((index) => result[index] ?? []);
  const writing = new Set(result.flatMap(({ parts }) => parts.map(({ action }) => action)));
  // Each value gets one line before any gets a second.
  const readers = focus.paths.map((path) => readersOf(path, template));
  const marked = [
    ...readers.flatMap((some) => some.slice(0, 1)),
    ...readers.flat(),
    ...changes.flatMap(({ parts }) => parts.map(({ action }) => action)),
  ];
  const main = [errorLine ?? [], linesOf(template, marked), changes.map(({ line }) => line)].flat();
  const similar = linesOf(
    template,
    focus.similar.flatMap((path) => readersOf(path, template)),
  );
  const set = render.values.filter((value) => isUserSet(render, value));
  const rankOf = (index: number): number => {
    const reads = actions[index]?.values ?? [];
    // A helper's names and labels read several values, and say least about any of them.
    return reads.some((read) => set.some(({ path }) => overlaps(path, read)))
      ? 0
      : reads.length === 1
        ? 1
        : 2;
  };
  const others = [...writing].toSorted((a, b) => rankOf(a) - rankOf(b) || a - b);
  const results = [...changed, ...focus.paths.flatMap((path) => resultsOf(path, template))];
  return {
    marks: { actions: new Set(marked), results: new Set(results) },
    main: [...new Set([...main, ...similar])].slice(0, MAX_ROWS),
    others: linesOf(template, others).slice(0, MAX_ROWS),
    results,
  };
}

/** The values of the focus, then the user's others, then those that the given lines read. */
function listedValues(
  render: ChartRender,
  template: RenderedTemplate,
  focus: Focus,
  lines: readonly number[],
): readonly ListedValue[] {
  const known = render.values.filter(({ origins }) => origins.length > 0);
  const set = known.filter((value) => isUserSet(render, value));
  // A map is listed by its parts if the user set any, and a list is replaced as a whole.
  const valuesAt = (path: string): readonly ChartValue[] => {
    const parts = set.filter((value) => value.path.startsWith(`${path}.`));
    const exact = known.filter((value) => value.path === path);
    if (parts.length > 0) return parts.filter((part) => valuesAt(part.path).includes(part));
    return exact.length > 0 ? exact : known.filter((value) => isWithin(value.path, path));
  };
  const marked = new Set(focus.paths.flatMap(valuesAt));
  const reads = template.actions.flatMap(({ line, values }) => (lines.includes(line) ? values : []));
  const paths = [...focus.similar, ...set.map(({ path }) => path), ...reads.filter(Boolean)];
  const all = [...new Set([...marked, ...[...new Set(paths)].slice(0, 2 * MAX_ROWS).flatMap(valuesAt)])];
  const isList = (value: ChartValue): boolean => value.value?.startsWith("[") === true;
  const isRepeated = (value: ChartValue): boolean =>
    all.some((other) =>
      other === value || marked.has(value)
        ? false
        : isWithin(value.path, other.path)
          ? isList(other) || marked.has(other)
          : isWithin(other.path, value.path) && (!isList(value) || marked.has(other)),
    );
  const targets = new Map<ChartValue, number>();
  return all.flatMap((value): ListedValue[] => {
    if (isRepeated(value)) return [];
    if (!marked.has(value)) return [{ value, isMarked: false }];
    const readers = linesOf(template, readersOf(value.path, template));
    const target = readers.find((line) => lines.includes(line));
    if (target !== undefined && targets.size < MAX_ARROWS) targets.set(value, target);
    const other =
      readers.length > 0 ? undefined : render.templates.find((one) => readersOf(value.path, one).length > 0);
    const links = {
      ...(target !== undefined && targets.has(value) && { target }),
      ...(other && { readIn: other.name }),
    };
    return [{ value, isMarked: true, ...links }];
  });
}

const widthOf = (boxes: readonly SourceBox[]): number =>
  Math.min(
    MAX_VALUES_WIDTH,
    Math.max(
      MIN_WIDTH.values,
      ...boxes.flatMap(({ lines }) => lines.map(({ text, depth = 0 }) => 2 * depth + text.length)),
    ),
  );

/** @param previous the rendering of the Helm command before */
export function chartPicture(
  render: ChartRender,
  previous: ChartRender | undefined,
  { choice, pointed }: Omit<ChartQuery, "at">,
): ChartPicture {
  const { chart, release, templates } = render;
  const [, name = choice, first, last = first] = CHART_CHOICE.exec(choice) ?? [];
  const focus = focusOf(render, previous, pointed);
  const [named] = templates
    .filter((one) => `/${one.name}`.endsWith(`/${name}`))
    .toSorted((a, b) => a.name.length - b.name.length);
  if (name !== "" && !named && !render.error) return { status: "unknown-template", chart, name };
  // A failure matters more than the author's choice.
  const hasFailedElsewhere = render.error && errorOf(render, named?.name ?? "")?.line === undefined;
  const template = (hasFailedElsewhere ? undefined : named) ?? mainTemplate(render, focus) ?? NO_TEMPLATE;
  const error = errorOf(render, template.name);
  const { marks, ...subjects } = subjectsOf(render, template, focus, error?.line);
  const range = first && !error ? ([Number(first), Number(last)] as const) : undefined;
  const boxesFor = (lines: readonly number[], width: number): readonly SourceBox[] =>
    sourceBoxes(render, listedValues(render, template, focus, lines), width);
  const reserved = widthOf(boxesFor([...subjects.main, ...subjects.others], MAX_VALUES_WIDTH));
  const min = { ...MIN_WIDTH, ...(error && { result: MIN_WIDTH.error }) };
  const space = { width: TOTAL_WIDTH - reserved, min };
  const errorRows = error && template.result ? wrappedRows(error.message, min.result) : 0;
  const rows =
    template === NO_TEMPLATE
      ? []
      : excerptOf(new Listing(template, marks), { ...subjects, range }, space, MAX_ROWS - errorRows);
  const [lines, size] = [drawnLines(rows, "template"), sizeOf(rows, space)];
  const values = Math.min(
    widthOf(boxesFor(lines, MAX_VALUES_WIDTH)),
    TOTAL_WIDTH - size.template - size.result,
  );
  const markedResults = drawnLines(rows, "result", true);
  return {
    status: "drawn",
    chart,
    release,
    sources: boxesFor(lines, values),
    ...(template !== NO_TEMPLATE && { template: template.name }),
    rows,
    ...(template.isTruncated && { isTruncated: true }),
    arrows: subjects.main.filter((line) => markedResults.includes(line)).slice(0, MAX_ARROWS),
    pointed: pointed.filter((path) =>
      linesOf(template, readersOf(path, template)).some((line) => lines.includes(line)),
    ),
    ...(error && { error }),
    widths: { values, template: size.template, result: size.result },
  };
}

/** The page repeats its query while time passes. */
const lastPictures = new WeakMap<ChartRender, { readonly key: string; readonly picture: ChartPicture }>();

export function chartOf({ kernel }: Cluster, { at = Infinity, ...choices }: ChartQuery): ChartPicture {
  const log = loggedRenders(kernel);
  const index = log.findLastIndex((entry) => entry.at <= at);
  const render = log[index]?.render?.();
  if (!render) return { status: index < 0 ? "none" : "forgotten" };
  const [key, last] = [JSON.stringify(choices), lastPictures.get(render)];
  const picture =
    last?.key === key ? last.picture : chartPicture(render, log[index - 1]?.render?.(), choices);
  lastPictures.set(render, { key, picture });
  return picture;
}
