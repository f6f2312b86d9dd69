/** Rectangles and lines on the stage. The unit is a projector pixel: a machine's name is 20 high. */

export interface Size {
  readonly w: number;
  readonly h: number;
}

export interface Rect extends Size {
  readonly x: number;
  readonly y: number;
}

export type Point = readonly [x: number, y: number];

export const rect = (x: number, y: number, w: number, h: number): Rect => ({ x, y, w, h });
export const right = ({ x, w }: Rect): number => x + w;
export const bottom = ({ y, h }: Rect): number => y + h;
export const centreX = ({ x, w }: Rect): number => x + w / 2;
export const centreY = ({ y, h }: Rect): number => y + h / 2;

/** Converts card coordinates to stage coordinates. */
export const onCard = (card: Rect, { x, y, w, h }: Rect): Rect => rect(card.x + x, card.y + y, w, h);

export const pointsOnCard = (card: Rect, points: readonly Point[]): Point[] =>
  points.map(([x, y]) => [card.x + x, card.y + y]);

export const expandRect = ({ x, y, w, h }: Rect, sides: number, above: number, below: number): Rect =>
  rect(x - sides, y - above, w + 2 * sides, h + above + below);

/** Rectangles that only touch do not overlap. */
export const overlap = (a: Rect, b: Rect): boolean =>
  a.x + 0.5 < right(b) && b.x + 0.5 < right(a) && a.y + 0.5 < bottom(b) && b.y + 0.5 < bottom(a);

/** True if an axis-aligned polyline passes through the box. */
export const crossesRect = (points: readonly Point[], box: Rect): boolean =>
  points.some(([x, y], at) => {
    const [x0, y0] = points[at - 1] ?? [x, y];
    return overlap(rect(Math.min(x, x0), Math.min(y, y0), Math.abs(x - x0), Math.abs(y - y0)), box);
  });

/** Builds a polyline of alternating vertical and horizontal segments. `turns` are y, x, y, … */
export function line(from: Point, ...turns: readonly number[]): Point[] {
  let last = from;
  return [from, ...turns.map((to, at) => (last = at % 2 === 0 ? [last[0], to] : [to, last[1]]))];
}

export const svgPath = (points: readonly Point[]): string => `M${points.join("L")}`;

export const styleOf = ({ x, y, w, h }: Rect): Record<"left" | "top" | "width" | "height", number> => ({
  left: x,
  top: y,
  width: w,
  height: h,
});
