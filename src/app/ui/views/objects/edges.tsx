/** Draws ownership, and references by selector or name. */
import { memo, type ReactNode } from "react";
import type { Role } from "../../../../scene/objects/types";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { Arrow, Arrows } from "../shared/kit/arrow";
import { centreY, right, type Point } from "../shared/kit/geometry";
import type { PlacedCard } from "./board";
import type { StepEdge } from "./changes";
import { EM } from "./chip-rows";
import { BRACKET } from "./columns";
import type { CardItem } from "./object-card";

/** The straight end of an edge, which holds its head. */
const TIP = 14;
/** A step's dots leave the cards in this order. */
const TURNS: readonly Role[] = ["rule", "owner", "set", "route", "service", "slice"];

/** An edge bends in the first gap, and then runs straight. Only edges of one owner share a line. */
function pointsOf(from: PlacedCard, to: PlacedCard, isOwner: boolean): Point[] {
  const isBracket = from.x === to.x;
  const way = (isBracket ? from.isLeftOfPods : to.x < from.x) ? -1 : 1;
  const [x0, y0] = [way > 0 ? right(from) : from.x, centreY(from)];
  // Within a column, incoming edges are offset from outgoing ones.
  const y1 = centreY(to) + (isBracket ? (TIP / 2) * Math.sign(y0 - centreY(to)) : 0);
  const x1 = isBracket ? x0 : way > 0 ? to.x : right(to);
  const bend = isBracket ? (isOwner ? TIP : BRACKET) : Math.max(from.gap - TIP - 2, from.gap / 2);
  const [first, second] = isBracket ? [bend, bend] : isOwner ? [bend * 0.7, bend * 0.7] : [bend / 4, bend];
  return [
    [x0, y0],
    [x0 + way * first, y0],
    [x0 + way * second, y1],
    [x1, y1],
  ];
}

const isDeadEnd = ({ card: { missing } }: CardItem): boolean =>
  missing !== undefined && missing.key !== "optional";

const StableArrow = memo(Arrow, deepEqual);

interface EdgesProps {
  readonly edges: readonly StepEdge[];
  readonly items: readonly CardItem[];
  readonly font: number;
}

export function Edges({ edges, items, font }: EdgesProps): ReactNode {
  const byId = new Map(items.map((item) => [item.card.id, item]));
  const drawn = edges.flatMap((edge) => {
    const [from, to] = [byId.get(edge.from), byId.get(edge.to)];
    if (!from || !to) return [];
    const isNarrated = edge.type === "owns" && to.lit.length > 0;
    const isCurrent = edge.change ? edge.change === "new" : isNarrated;
    return { edge, from, to, turn: isCurrent ? TURNS.indexOf(from.card.role) + 1 || Infinity : 0 };
  });
  const turns = [...new Set(drawn.map(({ turn }) => turn))].filter(Boolean).sort((a, b) => a - b);
  return (
    <Arrows em={font}>
      {/* The step's edges come last, so that they cover the others on a shared line. */}
      {drawn
        .sort((a, b) => Math.sign(a.turn) - Math.sign(b.turn))
        .map(({ edge: { type, state, change }, from, to, turn }) => {
          const isFormer = change === "gone";
          const isFailed = !isFormer && (isDeadEnd(from) || isDeadEnd(to));
          const points = pointsOf(from.place, to.place, type === "owns");
          return (
            <StableArrow
              key={`${from.card.id} ${type} ${to.card.id}`}
              points={points.map(([x, y]) => [(x * font) / EM, (y * font) / EM])}
              radius={0.5}
              meaning={isFormer ? "former" : type === "owns" ? "owns" : "refers"}
              state={isFailed ? "failed" : turn > 0 ? "current" : undefined}
              end={state && !isFormer ? "bar" : undefined}
              order={turn > 0 ? [turns.indexOf(turn), turns.length] : undefined}
              data-relation={type}
            />
          );
        })}
    </Arrows>
  );
}
