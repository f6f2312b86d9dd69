/** Draws ownership, and references by selector or name. */
import { memo, type ReactNode } from "react";
import type { Role } from "../../../../scene/objects/types";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { Arrow, Arrows } from "../shared/kit/arrow";
import type { StepEdge } from "./changes";
import { EM } from "./chip-rows";
import { withPoints } from "./edge-routes";
import type { CardItem } from "./object-card";

/** A step's dots leave the cards in this order. */
const TURNS: readonly Role[] = ["rule", "owner", "set", "route", "service", "slice"];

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
      {withPoints(drawn)
        .sort((a, b) => Math.sign(a.turn) - Math.sign(b.turn))
        .map(({ edge: { type, state }, from, to, turn, points }) => {
          const isFailed = isDeadEnd(from) || isDeadEnd(to);
          return (
            <StableArrow
              key={`${from.card.id} ${type} ${to.card.id}`}
              points={points.map(([x, y]) => [(x * font) / EM, (y * font) / EM])}
              radius={0.5}
              meaning={type === "owns" ? "owns" : "refers"}
              state={isFailed ? "failed" : turn > 0 ? "current" : undefined}
              end={state ? "bar" : undefined}
              order={turn > 0 ? [turns.indexOf(turn), turns.length] : undefined}
            />
          );
        })}
    </Arrows>
  );
}
