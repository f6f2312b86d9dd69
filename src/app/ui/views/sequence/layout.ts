/**
 * Lays out lanes and rows, in em. Text never shrinks: if the lanes do not fit, the rows are split into sections,
 * each with its own lane headers.
 */
import type { Lane, Row } from "../../../../scene/sequence/types";
import { nameOf } from "./labels";

/** Height of the lane headers, and padding below a section's last row. */
export const HEADER_HEIGHT = 3.1;
const SECTION_PADDING = 0.4;
const ROW = { min: 1.75, scrolling: 2.2, max: 2.9 };
/** Below this width the time column is hidden. */
const NARROW = 40;
const TIME_COLUMN_WIDTH = 4;
/** Average width of a bold character. */
const CHAR_WIDTH = 0.55;

export interface Size {
  readonly width: number;
  readonly height: number;
}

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
  /** Whether there is space for larger lane names. */
  readonly isWide: boolean;
  readonly hasIcons: boolean;
  readonly columns: ReadonlyMap<string, Column>;
}

export interface Layout extends Size {
  readonly sections: readonly Section[];
  readonly rowHeight: number;
  /** Width of the time column. */
  readonly times: number;
}

function widthOf(lane: Lane): number {
  const { title, below } = nameOf(lane);
  return Math.min(13, Math.max(title.length, below.length * 0.92) * CHAR_WIDTH + 0.9);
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

export function layoutOf(lanes: readonly Lane[], rows: readonly Row[], size: Size): Layout {
  const times = size.width < NARROW ? 0 : TIME_COLUMN_WIDTH;
  const available = size.width - times - 0.3;
  const widths = new Map(lanes.map((lane) => [lane.id, widthOf(lane)]));
  const need = (ids: ReadonlySet<string>): number =>
    [...ids].reduce((sum, id) => sum + (widths.get(id) ?? 0), 0);
  const runs = split(rows, (ids) => need(ids) <= available);
  const fitting =
    (size.height - 0.1 - runs.length * (HEADER_HEIGHT + SECTION_PADDING)) / Math.max(1, rows.length);
  const rowHeight = fitting < ROW.min ? ROW.scrolling : Math.min(ROW.max, fitting);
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
      isWide: slack > 4.4,
      hasIcons: slack > 2.2,
      columns: new Map(columns),
    };
  });
  return { sections, rowHeight, times, width: size.width, height: top };
}

/** The range of a slide's text size, in percent. Smaller text would be illegible, so a longer diagram scrolls. */
const SLIDE_SCALE = { max: 126, min: 70, step: 2 };
/** The smallest text on any slide, in pixels. */
const MIN_SLIDE_FONT = 12;

/**
 * The largest scale at which the diagram has the fewest sections and needs no scrolling. Without one, the text keeps
 * its size. @param em the unscaled font size, in pixels
 */
export function scaleToFit(
  lanes: readonly Lane[],
  rows: readonly Row[],
  { width, height }: Size,
  em: number,
): number {
  const minScale = Math.max(SLIDE_SCALE.min / 100, MIN_SLIDE_FONT / em);
  let best = { scale: Math.max(1, minScale), sections: Infinity };
  for (let percent = SLIDE_SCALE.max; percent / 100 >= minScale; percent -= SLIDE_SCALE.step) {
    const scale = percent / 100;
    if (rows.length * ROW.min * scale > height) continue;
    const layout = layoutOf(lanes, rows, { width: width / scale, height: height / scale });
    const sections = layout.sections.length;
    if (sections < best.sections && layout.height * scale <= height) best = { scale, sections };
  }
  return best.scale;
}

export function topOfRow({ sections, rowHeight }: Layout, row: number): number {
  const { top = 0, start = 0 } = sections.findLast((section) => section.start <= row) ?? {};
  return top + HEADER_HEIGHT + (row - start) * rowHeight;
}
