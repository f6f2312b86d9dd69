/** Places a worker's pods in their area, as large as their number allows. */
import { rect, type Rect } from "../shared/kit/geometry";

export interface PodGrid {
  readonly level: (typeof LEVELS)[number]["level"];
  readonly cells: readonly Rect[];
  /** The place for the number of pods that have no cell. */
  readonly rest?: Rect;
}

/** The smallest and the largest cell of each level, in em. */
const LEVELS = [
  { level: "card", min: { w: 6.5, h: 2.75 }, max: { w: 14.5, h: 3.2 } },
  { level: "name", min: { w: 6.5, h: 1.4 }, max: { w: 14.5, h: 2.2 } },
  { level: "square", min: { w: 1.4, h: 1.4 }, max: { w: 1.4, h: 1.4 } },
  { level: "square", min: { w: 1, h: 1 }, max: { w: 1, h: 1 } },
] as const;
const GAP = 0.22;
/** The count takes the place of this many squares. */
const COUNT_CELLS = 2;

/** Cards and names fill column by column, so that few pods get wide cells. */
export function podGrid(area: Rect, font: number, count: number): PodGrid {
  const gap = GAP * font;
  const grids = LEVELS.map(({ level, min, max }) => {
    const columns = Math.floor((area.w + gap) / (min.w * font + gap));
    const rows = Math.floor((area.h + gap) / (min.h * font + gap));
    const isByColumn = level !== "square";
    const used = isByColumn ? Math.min(columns, Math.ceil(count / rows)) : columns;
    const w = Math.min(max.w * font, (area.w + gap) / used - gap);
    const h = Math.min(max.h * font, (area.h + gap) / rows - gap);
    const cell = (at: number): Rect => {
      const [column, row] = isByColumn
        ? [Math.floor(at / rows), at % rows]
        : [at % columns, Math.floor(at / columns)];
      return rect(area.x + column * (w + gap), area.y + row * (h + gap), w, h);
    };
    return { level, capacity: columns * rows, cell };
  });
  const grid = grids.find(({ capacity }) => capacity >= count) ?? grids.at(-1);
  if (!grid) return { level: "square", cells: [] };
  const { level, capacity, cell } = grid;
  const length = capacity >= count ? count : Math.max(0, capacity - COUNT_CELLS);
  const cells = Array.from({ length }, (_, at) => cell(at));
  return { level, cells, ...(length < count && capacity > 0 && { rest: cell(length) }) };
}
