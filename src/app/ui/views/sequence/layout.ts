/**
 * Lays out lanes and rows, in em. If the lanes do not fit, the rows are split into sections,
 * each with its own lane headers.
 */
import type { Lane, Row } from "../../../../scene/sequence/types";
import type { Form } from "../shared/kit/forms";
import type { Size } from "../shared/kit/geometry";
import { widthOf as textWidthOf } from "../shared/kit/text";
import { nameOf } from "./labels";

/** Height of the lane headers, and padding below a section's last row. */
export const HEADER_HEIGHT = 3.1;
const SECTION_PADDING = 0.4;
/** The least and the greatest height of a row. */
const ROW = { fitted: { min: 1.5, max: 5 }, long: { min: 1.75, max: 2.9 } };
const SCROLLING_ROW = 2.2;
/** The space at the right of the lanes. A long diagram has its scrollbar there. */
const MARGIN = { fitted: 0.3, long: 1 };
const LEGEND_LINE = 1.4;
/** Below this width the time column is hidden, and the legend has two lines. */
const NARROW = 40;
const TIME_COLUMN_WIDTH = 4;
/** Bold letters are this much wider. */
const BOLD = 1.04;

export interface Column {
  readonly lane: Lane;
  /** Horizontal centre. */
  readonly x: number;
  readonly width: number;
}

export interface Section {
  /** Row range, with `end` exclusive. */
  readonly start: number;
  readonly end: number;
  readonly top: number;
  readonly height: number;
  readonly hasIcons: boolean;
  readonly columns: ReadonlyMap<string, Column>;
}

export interface Layout {
  readonly height: number;
  readonly legendHeight: number;
  readonly sections: readonly Section[];
  readonly rowHeight: number;
  /** Width of the time column. */
  readonly times: number;
}

function widthOf(lane: Lane): number {
  const { title, below } = nameOf(lane);
  return Math.min(13, Math.max(textWidthOf(title) * BOLD, textWidthOf(below)) + 0.8);
}

interface Run {
  readonly start: number;
  readonly ids: Set<string>;
}

/** A new section begins at the last wait, if the rows since then fit. */
function split(rows: readonly Row[], fits: (ids: ReadonlySet<string>) => boolean): Run[] {
  const idsOf = (start: number, end: number): Set<string> =>
    new Set(rows.slice(start, end).flatMap(({ from, to }) => [from, to]));
  const starts = [0];
  let ids = new Set<string>();
  let wait = 0;
  for (const [at, { kind, from, to }] of rows.entries()) {
    if (kind === "wait") wait = at;
    const known = ids.size;
    if (ids.add(from).add(to).size === known || fits(ids) || from === "" || known < 2) continue;
    const start = wait > (starts.at(-1) ?? 0) && fits(idsOf(wait, at + 1)) ? wait : at;
    starts.push(start);
    ids = idsOf(start, at + 1);
  }
  return starts.map((start, at) => ({ start, ids: idsOf(start, starts[at + 1] ?? rows.length) }));
}

export function layoutOf(lanes: readonly Lane[], rows: readonly Row[], size: Size, isLong: boolean): Layout {
  const kind = isLong ? "long" : "fitted";
  const legendHeight = (size.w < NARROW ? 2 : 1) * LEGEND_LINE;
  const times = size.w < NARROW ? 0 : TIME_COLUMN_WIDTH;
  const available = size.w - times - MARGIN[kind];
  const widths = new Map(lanes.map((lane) => [lane.id, widthOf(lane)]));
  const need = (ids: ReadonlySet<string>): number =>
    [...ids].reduce((sum, id) => sum + (widths.get(id) ?? 0), 0);
  const runs = split(rows, (ids) => need(ids) <= available);
  const fitting =
    (size.h - legendHeight - 0.1 - runs.length * (HEADER_HEIGHT + SECTION_PADDING)) /
    Math.max(1, rows.length);
  const rowHeight =
    fitting >= ROW[kind].min ? Math.min(ROW[kind].max, fitting) : isLong ? SCROLLING_ROW : ROW.fitted.min;
  let top = 0;
  const sections = runs.map(({ start, ids }, at): Section => {
    const end = runs[at + 1]?.start ?? rows.length;
    const own = lanes.filter(({ id }) => ids.has(id));
    const slack = (available - need(ids)) / own.length;
    let left = times;
    const columns = own.map((lane): [string, Column] => {
      const width = (widths.get(lane.id) ?? 0) + slack;
      left += width;
      return [lane.id, { lane, x: left - width / 2, width: width - Math.max(0.2, slack / 2) }];
    });
    const height = HEADER_HEIGHT + (end - start) * rowHeight + SECTION_PADDING;
    top += height;
    return {
      start,
      end,
      top: top - height,
      height,
      hasIcons: slack > 2.2,
      columns: new Map(columns),
    };
  });
  return { sections, rowHeight, times, legendHeight, height: top };
}

const MIN_WIDTH = 22;
/** A slide's font has this scale if possible. To avoid scrolling, it shrinks by `MAX_SHRINK` at most. */
const [SLIDE_SCALE, MAX_SHRINK] = [1.125, 1.3];

/** The app's diagram is long: it scrolls by itself, and renders only the rows in view. A slide tries to fit it. */
export function formsOf(lanes: readonly Lane[], rows: readonly Row[], isOnSlide: boolean): readonly Form[] {
  const long = { name: "long", w: MIN_WIDTH, h: 0, maxScale: 1 };
  if (!isOnSlide) return [long];
  const h = ({ w }: Size): number => {
    const { height, legendHeight } = layoutOf(lanes, rows, { w, h: 0 }, false);
    return height + legendHeight + 0.1;
  };
  const fitsShrunk = (size: Size): boolean => h({ w: size.w * MAX_SHRINK, h: 0 }) <= size.h * MAX_SHRINK;
  const all = lanes.reduce((sum, lane) => sum + widthOf(lane), TIME_COLUMN_WIDTH + MARGIN.long);
  // An upright frame tries sections first, but a slightly smaller font is better.
  const isNearlyWhole = (size: Size): boolean => size.h > size.w && size.w * SLIDE_SCALE >= all;
  return [
    { name: "whole", w: Math.max(MIN_WIDTH, all), h },
    {
      name: "sections",
      w: MIN_WIDTH,
      h: (size) => (isNearlyWhole(size) ? Infinity : h(size)),
      maxScale: SLIDE_SCALE,
    },
    { ...long, h: (size) => (fitsShrunk(size) ? Infinity : 0), maxScale: SLIDE_SCALE },
  ];
}

export function topOfRow({ sections, rowHeight }: Layout, row: number): number {
  const { top = 0, start = 0 } = sections.findLast((section) => section.start <= row) ?? {};
  return top + HEADER_HEIGHT + (row - start) * rowHeight;
}
