/** Positions a floating bar near its anchor, on screen and covering as little as possible. No DOM access. */
import type { Rect } from "../layout/geometry";

const GAP = 10;
/** Distance between candidate positions, in pixels. */
const STEP = 8;
/** Number of horizontal positions tried, from left of the anchor to right of it. */
const COLUMNS = 7;
/** Cost of one pixel of distance from the anchor, in covered square pixels. */
const DISTANCE_COST = 12;

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(value, max));

const overlapArea = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y));

/** Manhattan distance between two rectangles, beyond `GAP`. */
const distance = (a: Rect, b: Rect): number =>
  Math.max(0, a.x - b.x - b.w - GAP, b.x - a.x - a.w - GAP) +
  Math.max(0, a.y - b.y - b.h - GAP, b.y - a.y - a.h - GAP);

/** An area that the bar should not cover. */
export interface Obstacle extends Rect {
  /** The relative cost of covering this area. */
  readonly worth: number;
}

/** Top left corner. */
export interface BarPosition {
  readonly x: number;
  readonly y: number;
}

/**
 * @param viewport the visible area
 * @param last the current position, kept unless another is clearly better
 */
export function placeBar(
  anchor: Rect,
  { w, h }: { readonly w: number; readonly h: number },
  viewport: Rect,
  obstacles: readonly Obstacle[],
  last?: BarPosition,
): BarPosition {
  const right = viewport.x + viewport.w - w - GAP;
  const bottom = viewport.y + viewport.h - h - GAP;
  const at = (x: number, y: number): Rect => ({
    x: clamp(x, viewport.x + GAP, right),
    y: clamp(y, viewport.y + GAP, bottom),
    w,
    h,
  });
  // A large anchor, such as a machine, can contain the bar.
  const isLarge = anchor.w > w && anchor.h > 3 * h;
  // A bar that is not in line with its anchor seems to belong to the neighbour. Its buttons are at the left.
  const offset = (bar: Rect): number =>
    Math.max(0, anchor.x - bar.x) +
    Math.max(0, Math.min(w, anchor.w) - GAP - overlapArea({ ...bar, y: anchor.y, h: 1 }, anchor));
  const away = (bar: Rect): number =>
    DISTANCE_COST * (distance(bar, anchor) + 2 * offset(bar)) +
    (isLarge ? (w * h - overlapArea(bar, anchor)) / 8 : 0);
  const cost = (bar: Rect): number =>
    obstacles.reduce((sum, other) => sum + other.worth * overlapArea(bar, other), away(bar));
  const end = anchor.x + anchor.w - w - GAP;
  // In order of preference: inside the anchor, below, above, then wherever the least is covered.
  const candidates = [
    at(end, anchor.y + (anchor.h - h) / 2),
    at(anchor.x, anchor.y + anchor.h + GAP),
    at(anchor.x, anchor.y - h - GAP),
    at(anchor.x + GAP, anchor.y + anchor.h - h - GAP),
  ];
  const [before, after] = [anchor.x - w - GAP, anchor.x + anchor.w + GAP];
  const between = Array.from({ length: COLUMNS }, (_, i) => before + ((after - before) * i) / (COLUMNS - 1));
  for (const x of [anchor.x + GAP, end, ...between])
    for (let y = viewport.y + GAP; y < bottom + STEP; y += STEP) candidates.push(at(x, y));
  const best = candidates
    .map((place) => ({ ...place, cost: cost(place) }))
    .reduce((one, other) => (other.cost < one.cost ? other : one));
  const stays = last && at(last.x, last.y);
  const { x, y } = stays && cost(stays) <= best.cost + (w * h) / 4 ? stays : best;
  return { x, y };
}
