/** Routes the edges between placed cards. The unit is 1/16 em. */
import type { ObjectEdge } from "../../../../scene/objects/types";
import { centreY, right, type Point } from "../shared/kit/geometry";
import type { PlacedCard } from "./board";
import { BRACKET } from "./columns";

/** The straight end of an edge, which holds its head. */
const TIP = 14;

interface PlacedEdge {
  readonly edge: Pick<ObjectEdge, "type">;
  readonly from: { readonly place: PlacedCard };
  readonly to: { readonly place: PlacedCard };
}

/** An edge bends in the first gap, and then runs straight. */
function pointsOf(from: PlacedCard, to: PlacedCard, isOwner: boolean, isSlanted: boolean): Point[] {
  const isBracket = from.x === to.x;
  const way = (isBracket ? from.isLeftOfPods : to.x < from.x) ? -1 : 1;
  const [x0, y0] = [way > 0 ? right(from) : from.x, centreY(from)];
  const rise = y0 - centreY(to);
  // Within a column, incoming edges are offset from outgoing ones. Cards that are nearly level need no bend.
  const y1 = centreY(to) + (isBracket ? (TIP / 2) * Math.sign(rise) : Math.abs(rise) < to.h / 4 ? rise : 0);
  const x1 = isBracket ? x0 : way > 0 ? to.x : right(to);
  const bend = isBracket ? (isOwner ? TIP : BRACKET) : Math.max(from.gap - TIP - 2, from.gap / 2);
  const [first, second] = isBracket ? [bend, bend] : isSlanted ? [bend / 4, bend] : [bend * 0.6, bend * 0.6];
  return [
    [x0, y0],
    [x0 + way * first, y0],
    [x0 + way * second, y1],
    [x1, y1],
  ];
}

/** The edges of a card share a vertical line. References slant where that line would merge with another card's. */
export function withPoints<T extends PlacedEdge>(edges: readonly T[]): (T & { readonly points: Point[] })[] {
  const gapOf = ({ from, to }: T): string => `${from.place.x} ${Math.sign(to.place.x - from.place.x)}`;
  return [...Map.groupBy(edges, gapOf).values()].flatMap((inGap) => {
    const fans = [...Map.groupBy(inGap, ({ from }) => from.place.y).values()].map((all) => {
      const levels = all.flatMap(({ from, to }) => [centreY(from.place), centreY(to.place)]);
      return { all, top: Math.min(...levels), end: Math.max(...levels) };
    });
    return fans.flatMap(({ all, top, end }) => {
      const merges = fans.some((other) => other.all !== all && other.top <= end && top <= other.end);
      return all.map((one) => {
        const isOwner = one.edge.type === "owns";
        return { ...one, points: pointsOf(one.from.place, one.to.place, isOwner, merges && !isOwner) };
      });
    });
  });
}
