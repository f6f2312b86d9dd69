/** Makes room for the cloud provider beside or below the workers. Lengths are in em. */
import { bottom, rect, right, type Rect } from "../shared/kit/geometry";
import { clamp } from "./slide-regions";

/** An `optional` card is drawn only if the workers keep their pods beside their loops. */
export type ProviderNeed = "disks" | "load-balancer" | "optional";

/** The height of the card below stacked workers, with its gap. */
export const PROVIDER_STRIP = 4.9;
const STRIP_GAP = 0.3;
const MIN_ROOMY_WORKER = 20;

export const hasStrip = (need: ProviderNeed | undefined, isStacked: boolean): boolean =>
  isStacked && need !== undefined && need !== "optional";

/** Takes the provider's card from the right end of the workers' row. */
export function splitWorkers(
  row: Rect,
  need: ProviderNeed | undefined,
  workerCount: number,
  gap: number,
): readonly [workers: Rect, provider?: Rect] {
  const w = need === "disks" ? clamp(9.6, row.w * 0.29, 16) : clamp(9.6, row.w * 0.2, 11);
  const rest = row.w - w - gap;
  if (need === undefined || (need === "optional" && rest / workerCount - gap < MIN_ROOMY_WORKER))
    return [row];
  return [
    { ...row, w: rest },
    { ...row, x: right(row) - w, w },
  ];
}

export const stripBelow = (workers: Rect, { x, w }: Rect): Rect =>
  rect(x, bottom(workers) + STRIP_GAP, w, PROVIDER_STRIP - STRIP_GAP);

export interface ItemGrid {
  readonly head: Rect;
  /** At most one for each item. */
  readonly cells: readonly Rect[];
  readonly hasTwoLines: boolean;
}

const ITEM = { tall: 2.6, low: 1.45, max: 3.3, width: 12.5 };

/** Places the card's items with two lines each if all fit, else with one. The result is in pixels, like `box`. */
export function itemGrid(box: Rect, font: number, count: number): ItemGrid {
  const [padding, gap, headHeight] = box.h > 7 * font ? [0.45, 0.24, 1.85] : [0.25, 0.15, 1.5];
  const head = rect(box.x + padding * font, box.y, box.w - 2 * padding * font, headHeight * font);
  const area = rect(head.x, bottom(head), head.w, box.h - head.h - padding * font);
  return { head, ...cellsIn(area, font, gap * font, count) };
}

function cellsIn(area: Rect, font: number, gap: number, count: number): Omit<ItemGrid, "head"> {
  const columns = clamp(1, count, Math.floor(area.w / (ITEM.width * font)));
  const rowsOf = (em: number): number => Math.floor((area.h + gap) / (em * font + gap));
  const hasTwoLines = rowsOf(ITEM.tall) * columns >= count;
  const rows = Math.max(1, rowsOf(hasTwoLines ? ITEM.tall : ITEM.low));
  const [w, h] = [(area.w + gap) / columns - gap, Math.min(ITEM.max * font, (area.h + gap) / rows - gap)];
  const cells = Array.from({ length: Math.min(count, rows * columns) }, (_, at) =>
    rect(area.x + (at % columns) * (w + gap), area.y + Math.floor(at / columns) * (h + gap), w, h),
  );
  return { cells, hasTwoLines };
}
