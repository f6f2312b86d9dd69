/** The arrangements of the chart picture's values, template and result. */
import type { ChartExcerpt } from "../../../../../scene/chart/types";
import type { Form } from "../../shared/kit/forms";
import { MONO_WIDTH } from "../../shared/kit/text";

/** In em: a column's padding, and the gap between two columns. */
export const [PADDING, GAP] = [0.6, 1.9];
/** In em: the margin in which arrows run from a card to the one below. */
export const MARGIN = 1.5;
const UPRIGHT_WIDTH = 26;
const MAX_SCALE = 1.75;
/** Beyond this many rows, stacking gains too little to justify another arrangement. */
const MAX_STACKED_ROWS = 4;

/** The columns' widths, in em. */
export function columnsOf(
  { sources, template, widths }: ChartExcerpt,
  form: "wide" | "stacked",
): readonly number[] {
  const code =
    form === "stacked"
      ? [Math.max(widths.template, widths.result)]
      : template === undefined
        ? [widths.template + widths.result]
        : [widths.template, widths.result];
  return [...(sources.length > 0 ? [widths.values] : []), ...code].map(
    (width) => width * MONO_WIDTH + 2 * PADDING,
  );
}

export function formsOf(excerpt: ChartExcerpt): readonly Form[] {
  const { rows, sources, template } = excerpt;
  const widthOf = (form: "wide" | "stacked"): number =>
    columnsOf(excerpt, form).reduce((sum, width) => sum + GAP + width);
  const wide = { name: "wide", w: widthOf("wide"), maxScale: MAX_SCALE };
  const stacked = { name: "stacked", w: widthOf("stacked") + MARGIN, maxScale: MAX_SCALE };
  const isShort = rows.flatMap((row) => row.template).length <= MAX_STACKED_ROWS;
  return [
    ...(isShort && sources.length > 0 && template !== undefined
      ? [{ ...wide, preferredScale: 1.5 }, stacked]
      : [wide]),
    { name: "upright", w: UPRIGHT_WIDTH },
    // It has only the smallest font, so it is taken only if no other form fits.
    { name: "compact", w: UPRIGHT_WIDTH, maxScale: 0 },
  ];
}
