/** React Flow edge for an ownership, selector or name reference. */
import { getBezierPath, getSmoothStepPath, Position } from "@xyflow/react";
import type { Edge, EdgeProps } from "@xyflow/react";
import { memo } from "react";
import type { ReactNode } from "react";
import type { ObjectEdge } from "../../../../scene/objects/types";
import { BRACKET } from "./columns";

export type RelationEdge = Edge<{
  readonly edge: ObjectEdge;
  /** Width between columns. An edge curves in the first gap and then runs straight. */
  readonly gap: number;
  readonly isLit: boolean;
  readonly isDeadEnd: boolean;
}>;

const TIP = 10;

function Relation({ data, ...ends }: EdgeProps<RelationEdge>): ReactNode {
  if (!data) return null;
  const { sourceX, sourceY, targetX, sourcePosition, targetPosition } = ends;
  const { edge, gap, isLit, isDeadEnd } = data;
  const isBracket = sourcePosition === targetPosition;
  // Within a column, ownership edges get their own lane, and incoming edges are offset from outgoing ones.
  const offset = edge.type === "owns" ? TIP + 3 : BRACKET - 1;
  const targetY = ends.targetY + (isBracket ? TIP * Math.sign(sourceY - ends.targetY) : 0);
  const direction = targetPosition === Position.Left ? 1 : -1;
  const base = targetX - direction * TIP;
  const path = isBracket
    ? getSmoothStepPath({ ...ends, targetY, offset, borderRadius: 8 })[0]
    : `${getBezierPath({ ...ends, targetX: sourceX + direction * (gap - TIP) })[0]} L${base},${targetY}`;
  // No request goes to an endpoint that is not ready: its edge ends in a bar.
  const tip = edge.state
    ? `M${base},${targetY - 8} h${direction * 3} v16 h${direction * -3}z`
    : `M${base},${targetY - 6} L${targetX},${targetY} L${base},${targetY + 6}z`;
  return (
    <g
      className="relation"
      data-relation={edge.type}
      data-state={edge.state}
      data-lit={isLit || undefined}
      data-dead-end={isDeadEnd || undefined}
    >
      <path d={path} />
      <path d={tip} className="relation-tip" />
    </g>
  );
}

export const EDGE_TYPES = { relation: memo(Relation) };
