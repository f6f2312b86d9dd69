/** Measures, trims and rounds the line of an arrow. */
import { bottom, centreX, centreY, right, type Point, type Rect } from "./geometry";

const distance = ([x0, y0]: Point, [x1, y1]: Point): number => Math.hypot(x1 - x0, y1 - y0);

/** The point that lies `length` from one point towards another, and not beyond it. */
export function towards(from: Point, to: Point, length: number): Point {
  const share = Math.min(1, length / (distance(from, to) || 1));
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];
}

export const withoutRepeats = (points: readonly Point[]): Point[] =>
  points.filter(([x, y], at) => x !== points[at - 1]?.[0] || y !== points[at - 1]?.[1]);

/** Shortens the last segment. */
export function trimmed(points: readonly Point[], length: number): readonly Point[] {
  const [before, last] = points.slice(-2);
  return before && last ? [...points.slice(0, -1), towards(last, before, length)] : points;
}

/** The direction of the last segment, in degrees. */
export function endAngle(points: readonly Point[]): number {
  const [[x0, y0] = [0, 0], [x, y] = [1, 0]] = points.slice(-2);
  return (Math.atan2(y - y0, x - x0) * 180) / Math.PI;
}

export const lengthOf = (points: readonly Point[]): number =>
  points.reduce((sum, point, at) => sum + distance(points[at - 1] ?? point, point), 0);

/** The share of the whole length at each point. */
export function progressOf(points: readonly Point[]): number[] {
  let length = 0;
  return points
    .map((point, at) => (length += distance(points[at - 1] ?? point, point)))
    .map((to) => to / length);
}

export const roundedPath = (points: readonly Point[], radius: number): string =>
  points
    .map((point, at) => {
      const [before, after] = [points[at - 1], points[at + 1]];
      if (!before || !after || radius === 0) return `${before ? "L" : "M"}${point.join()}`;
      const near = (other: Point): string =>
        towards(point, other, Math.min(radius, distance(point, other) / 2)).join();
      return `L${near(before)}Q${point.join()} ${near(after)}`;
    })
    .join("");

/** The middle of the range that two ranges share, if they overlap. */
const sharedMiddle = (low: number, high: number): number | undefined =>
  low < high ? (low + high) / 2 : undefined;

/** Joins the facing edges of two boxes: straight if they are in line, and otherwise with two bends. */
export function between(from: Rect, to: Rect): Point[] {
  const gapX = Math.max(to.x - right(from), from.x - right(to));
  const gapY = Math.max(to.y - bottom(from), from.y - bottom(to));
  if (gapY > 0 || gapY > gapX) {
    const [y0, y1] = to.y > from.y ? [bottom(from), to.y] : [from.y, bottom(to)];
    const x = sharedMiddle(Math.max(from.x, to.x), Math.min(right(from), right(to)));
    const [x0, x1, y] = [x ?? centreX(from), x ?? centreX(to), (y0 + y1) / 2];
    return [
      [x0, y0],
      ...(x === undefined
        ? ([
            [x0, y],
            [x1, y],
          ] as const)
        : []),
      [x1, y1],
    ];
  }
  const [x0, x1] = to.x > from.x ? [right(from), to.x] : [from.x, right(to)];
  const y = sharedMiddle(Math.max(from.y, to.y), Math.min(bottom(from), bottom(to))) ?? centreY(from);
  return [
    [x0, y],
    [x1, y],
  ];
}
