/** Sizes the code panel and its text. Lengths are in pixels of a slide at 1280×720. */
import { isTable } from "../../core/components/command-output";

export interface CodeLine {
  readonly text: string;
  /** A `note` is neither YAML nor output. */
  readonly role?: "command" | "note";
  readonly isChanged?: boolean;
  /** Stays visible when the panel scrolls. */
  readonly isSticky?: boolean;
}

/** The panel's own font size, and that of short lines. These four repeat `content.css`. */
export const MAX_FONT = 21;
const PADDING = { x: 18, y: 14 };
const LINE_HEIGHT = 1.45;
/** A character's width as a share of the font size. */
const CHAR_WIDTH = 0.605;

const LEGIBLE_FONT = 18;
/** Other text wraps, but a table's columns must stay aligned. */
const MIN_TABLE_FONT = 8;
/** There are few widths, so that the picture rarely moves between steps. */
const WIDTHS = { narrow: 340, medium: 400, wide: 580 };

export type PanelWidth = keyof typeof WIDTHS;

const contentOf = (lines: readonly CodeLine[]): readonly string[] =>
  lines.flatMap(({ text, role }) => (role ? [] : text));
const longest = (rows: readonly string[]): number => rows.reduce((max, row) => Math.max(max, row.length), 1);

/** Only a command's output may take half of the slide. */
export function panelWidth(lines: readonly CodeLine[]): PanelWidth {
  const widthOf = (rows: readonly string[]): number =>
    longest(rows) * CHAR_WIDTH * LEGIBLE_FONT + 2 * PADDING.x;
  const needed = widthOf(contentOf(lines));
  // A command wraps between its words.
  const words = lines.flatMap(({ text, role }) => (role === "command" ? text.split(" ") : []));
  if (Math.max(needed, widthOf(words)) <= WIDTHS.narrow) return "narrow";
  return needed > WIDTHS.medium && lines[0]?.role === "command" ? "wide" : "medium";
}

/** The largest font size at which the lines fit. If they do not, `count` leaves a row for the number of the others. */
export function fitLines(
  lines: readonly CodeLine[],
  panel: Readonly<Record<"width" | "height", number>>,
): Readonly<Record<"font" | "count", number>> {
  const [width, height] = [panel.width - 2 * PADDING.x, panel.height - 2 * PADDING.y];
  const content = contentOf(lines);
  const minFont = lines[0]?.role === "command" && isTable(content) ? MIN_TABLE_FONT : LEGIBLE_FONT;
  const unwrapped = Math.floor((2 * width) / (longest(content) * CHAR_WIDTH)) / 2;
  const countAt = (font: number, spareRows: number): number => {
    const columns = Math.max(1, Math.floor(width / (font * CHAR_WIDTH)));
    let rows = Math.floor(height / (font * LINE_HEIGHT)) - spareRows;
    const cut = lines.findIndex(({ text }) => (rows -= Math.ceil(Math.max(1, text.length) / columns)) < 0);
    return cut < 0 ? lines.length : cut;
  };
  let font = Math.max(minFont, Math.min(unwrapped, MAX_FONT));
  while (font > LEGIBLE_FONT && countAt(font, 0) < lines.length) font -= 0.5;
  return { font, count: countAt(font, 0) === lines.length ? lines.length : countAt(font, 1) };
}
