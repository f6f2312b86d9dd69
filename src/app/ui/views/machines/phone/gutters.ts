/** Routes the compact map's arrows in the gaps beside and below its cards. Constants are in em. */
import { bottom, centreY, crossesRect, line, right, type Point, type Rect } from "../../shared/kit/geometry";

export interface End {
  readonly box: Rect;
  /** The card that contains the box, or the box itself. */
  readonly card: Rect;
}

export interface Gutters {
  readonly em: number;
  /** The cards and the headings. */
  readonly obstacles: readonly Rect[];
}

/** The distance of a lane from a card, from a box, and from the lane of the other meaning. */
const LANE = { card: 0.55, box: 0.85, apart: 0.4 };
/** A box that is this near to its card's edge has nothing beside it. */
const REACH = 1;
/** An arrow leaves and enters a box off its middle, so that two arrows can meet there. */
const PORT = 0.35;

export const isAtLeft = ({ box, card }: End, em: number): boolean => box.x - card.x < REACH * em;
export const isAtRight = ({ box, card }: End, em: number): boolean => right(card) - right(box) < REACH * em;

/** Writes run left of a card, and watches right of it, if the box reaches that side. */
function exitOf(end: End, isWatch: boolean, em: number): { readonly edge: number; readonly lane: number } {
  const { box, card } = end;
  const isRight = isWatch ? isAtRight(end, em) : !isAtLeft(end, em);
  if (isRight)
    return { edge: right(box), lane: Math.max(right(card) + LANE.card * em, right(box) + LANE.box * em) };
  const lane = Math.min(card.x - LANE.card * em, box.x - LANE.box * em);
  return { edge: box.x, lane: isWatch ? lane - LANE.apart * em : lane };
}

const lengthOf = (points: readonly Point[]): number =>
  points.reduce((sum, [x, y], at) => {
    const [x0, y0] = points[at - 1] ?? [x, y];
    return sum + Math.abs(x - x0) + Math.abs(y - y0);
  }, 0);

/** The shortest of the routes that cross the fewest obstacles. */
export function routeInGutters(from: End, to: End, isWatch: boolean, { em, obstacles }: Gutters): Point[] {
  const [start, end] = [exitOf(from, isWatch, em), exitOf(to, isWatch, em)];
  const below = (box: Rect): number => bottom(box) + (isWatch ? LANE.apart : 2 * LANE.apart) * em;
  const margin = Math.min(...obstacles.map(({ x }) => x)) - (LANE.card + (isWatch ? LANE.apart : 0)) * em;
  const [y0, y1] = [centreY(from.box), centreY(to.box)];
  const middles: readonly number[][] = [
    ...(start.lane === end.lane ? [[]] : []),
    ...Array.from(new Set(obstacles.map(below)), (y) => [y, end.lane]),
    [below(from.card), margin, below(to.card), end.lane],
  ];
  const routes = middles.map((turns) => {
    // A watch encloses the write that answers it.
    const port = (y: number, next: number): number =>
      y + Math.sign(next - y) * PORT * em * (isWatch ? -1 : 1);
    const points = line([start.lane, port(y0, turns[0] ?? y1)], ...turns, port(y1, turns.at(-2) ?? y0));
    const crossings = obstacles.filter((box) => crossesRect(points, box)).length;
    return { points, crossings, length: lengthOf(points) };
  });
  const points = routes.toSorted((a, b) => a.crossings - b.crossings || a.length - b.length)[0]?.points ?? [];
  return [[start.edge, points[0]?.[1] ?? y0], ...points, [end.edge, points.at(-1)?.[1] ?? y1]];
}

/** The first bend of a route at which a number covers no other. */
export const numberPlace = (
  points: readonly Point[],
  taken: readonly Point[],
  em: number,
): Point | undefined =>
  points.slice(1, -1).find(([x, y]) => taken.every(([x0, y0]) => Math.hypot(x - x0, y - y0) > 1.25 * em)) ??
  points[1];
