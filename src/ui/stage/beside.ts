/** Positions a floating bar near its anchor, on screen and covering as little as possible. No DOM access. */
import type { Rect } from "./layout/geometry";

const GAP = 10;
/** Distance between candidate positions, in pixels. */
const STEP = 8;
/** Cost of one pixel of distance from the anchor, in covered square pixels. */
const FAR = 12;

const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(value, most));

const covered = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y));

/** Manhattan distance between two rectangles, beyond `GAP`. */
const apart = (a: Rect, b: Rect): number =>
  Math.max(0, a.x - b.x - b.w - GAP, b.x - a.x - a.w - GAP) +
  Math.max(0, a.y - b.y - b.h - GAP, b.y - a.y - a.h - GAP);

/** An area that the bar should not cover. */
export interface Other extends Rect {
  /** Relative cost of covering it. */
  readonly worth: number;
}

/** Top left corner. */
export interface Bar {
  readonly x: number;
  readonly y: number;
}

/**
 * @param viewport the visible area
 * @param last the current position, kept unless another is clearly better
 */
export function beside(
  thing: Rect,
  { w, h }: { readonly w: number; readonly h: number },
  around: Rect,
  others: readonly Other[],
  last?: Bar,
): Bar {
  const right = around.x + around.w - w - GAP;
  const bottom = around.y + around.h - h - GAP;
  const at = (x: number, y: number): Rect => ({
    x: clamp(x, around.x + GAP, right),
    y: clamp(y, around.y + GAP, bottom),
    w,
    h,
  });
  // A large anchor, such as a machine, can contain the bar.
  const isLarge = thing.w > w && thing.h > 3 * h;
  const away = (bar: Rect): number =>
    FAR * apart(bar, thing) + (isLarge ? (w * h - covered(bar, thing)) / 8 : 0);
  const cost = (bar: Rect): number =>
    others.reduce((sum, other) => sum + other.worth * covered(bar, other), away(bar));
  const end = thing.x + thing.w - w - GAP;
  // In order of preference: inside the anchor, below, above, then wherever the least is covered.
  const places = [
    at(end, thing.y + (thing.h - h) / 2),
    at(thing.x, thing.y + thing.h + GAP),
    at(thing.x, thing.y - h - GAP),
    at(thing.x + GAP, thing.y + thing.h - h - GAP),
  ];
  for (let y = around.y + GAP; y <= bottom; y += STEP)
    for (const x of [thing.x + GAP, end, thing.x + thing.w + GAP, thing.x - w - GAP]) places.push(at(x, y));
  const best = places.reduce((one, place) => (cost(place) < cost(one) ? place : one));
  const stays = last && at(last.x, last.y);
  const { x, y } = stays && cost(stays) <= cost(best) + (w * h) / 4 ? stays : best;
  return { x, y };
}
