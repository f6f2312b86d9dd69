/** Places a worker's pods in their area, as large as their number allows. */
import { rect, type Rect } from "../shared/kit/geometry";
import type { PodLevel } from "../shared/kit/pod-cell";

export interface PodGrid {
  readonly level: PodLevel;
  /** The number of characters that fit in a pod's name. */
  readonly letters: number;
  readonly cells: readonly Rect[];
  /** The place for the number of pods that have no cell. */
  readonly rest?: Rect;
}

/** The smallest and the largest cell of each level, in em. */
const LEVELS = [
  { level: "card", min: { w: 6.5, h: 2.75 }, max: { w: 9, h: 3.2 } },
  { level: "name", min: { w: 6.5, h: 1.4 }, max: { w: 9, h: 2.2 } },
  { level: "square", min: { w: 1.4, h: 1.4 }, max: { w: 1.4, h: 1.4 } },
  { level: "square", min: { w: 1, h: 1 }, max: { w: 1, h: 1 } },
] as const;
const GAP = 0.22;
/** The width of a character of a name, and of a cell's padding and border, in em. */
const [LETTER, PADDING] = [0.6, 1];
/** The count takes the place of this many squares. */
const COUNT_CELLS = 2;

const MAX_WIDE_CELL = 14.5;

/** @param isWide fills column by column, so that few pods get wide cells */
export function podGrid(area: Rect, font: number, count: number, isWide = false): PodGrid {
  const gap = GAP * font;
  const grids = LEVELS.map(({ level, min, max }) => {
    const columns = Math.floor((area.w + gap) / (min.w * font + gap));
    const rows = Math.floor((area.h + gap) / (min.h * font + gap));
    const isByColumn = isWide && level !== "square";
    const used = isByColumn ? Math.min(columns, Math.ceil(count / rows)) : columns;
    const w = Math.min((isByColumn ? MAX_WIDE_CELL : max.w) * font, (area.w + gap) / used - gap);
    const h = Math.min(max.h * font, (area.h + gap) / rows - gap);
    const cell = (at: number): Rect => {
      const [column, row] = isByColumn
        ? [Math.floor(at / rows), at % rows]
        : [at % columns, Math.floor(at / columns)];
      return rect(area.x + column * (w + gap), area.y + row * (h + gap), w, h);
    };
    return { level, capacity: columns * rows, cell, letters: Math.floor((w / font - PADDING) / LETTER) };
  });
  const grid = grids.find(({ capacity }) => capacity >= count) ?? grids.at(-1);
  if (!grid) return { level: "square", letters: 0, cells: [] };
  const { level, letters, capacity, cell } = grid;
  const length = capacity >= count ? count : Math.max(0, capacity - COUNT_CELLS);
  const cells = Array.from({ length }, (_, at) => cell(at));
  return { level, letters, cells, ...(length < count && capacity > 0 && { rest: cell(length) }) };
}
