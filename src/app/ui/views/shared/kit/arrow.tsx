/** A line between two parts of a picture, with its head, number and dot. It is a child of an `svg`. */
import { clsx } from "clsx";
import { createContext, use, type ComponentProps, type ReactNode } from "react";
import { Dot, type Order } from "./dot";
import type { Point } from "./geometry";
import { LINE_ENDS, type LineEnd, type LineMeaning, type LineState } from "./line-styles";
import { endAngle, roundedPath, trimmed, withoutRepeats } from "./polyline";

/** The font size in the unit of the points. */
const EmContext = createContext(16);

/** The tip is at the origin, and points right. The unit is 1/16 em. */
const ENDS: Readonly<Record<LineEnd, { readonly d: string; readonly trim: number }>> = {
  head: { d: "M0 0-10-5.5v11z", trim: 8 },
  open: { d: "M-9-5.5-1 0l-8 5.5", trim: 1 },
  cross: { d: "M-13-6l12 12m0-12-12 12", trim: 7 },
  bar: { d: "M-8-8v16", trim: 8 },
  none: { d: "", trim: 0 },
};

export interface ArrowLabelProps {
  readonly at: Point;
  /** The arrow's position in its step, from 1. */
  readonly number?: number | undefined;
  readonly text?: string | undefined;
  readonly anchor?: "start" | "middle" | "end" | undefined;
}

/** A number alone is drawn in a disc. */
export function ArrowLabel({ at: [x, y], number, text, anchor = "middle" }: ArrowLabelProps): ReactNode {
  const radius = 0.625 * use(EmContext);
  if (text || number === undefined)
    return (
      <text className="arrow-label" x={x} y={y} textAnchor={anchor}>
        {[number, text].join(" ").trim()}
      </text>
    );
  const middle = x + { start: radius, middle: 0, end: -radius }[anchor];
  return (
    <g className="arrow-number" transform={`translate(${middle} ${y})`}>
      <circle r={radius} />
      <text>{number}</text>
    </g>
  );
}

export interface ArrowProps extends Omit<ComponentProps<"g">, "points" | "end" | "radius" | "order"> {
  readonly points: readonly Point[];
  readonly meaning: LineMeaning;
  readonly state?: LineState | undefined;
  /** Replaces the end that the meaning and the state imply. */
  readonly end?: LineEnd | undefined;
  /** Rounds the bends (em). */
  readonly radius?: number;
  /** A path with gaps or branches, which is drawn instead of the points. */
  readonly path?: string | undefined;
  readonly label?: ArrowLabelProps | undefined;
  /** The arrow's turn in the current step. A dot then travels along it once. */
  readonly order?: Order | undefined;
}

export function Arrow(props: ArrowProps): ReactNode {
  const {
    points: given,
    meaning,
    state,
    end,
    radius = 0,
    path,
    label,
    order,
    className,
    children,
    ...rest
  } = props;
  const em = use(EmContext);
  const points = withoutRepeats(given);
  const kind = end ?? (state === "failed" ? "cross" : LINE_ENDS[meaning]);
  const { d, trim } = ENDS[kind];
  if (points.length < 2 && !path) return null;
  return (
    <g className={clsx("arrow", className)} data-arrow={meaning} data-arrow-state={state} {...rest}>
      <path d={path ?? roundedPath(trimmed(points, (trim * em) / 16), radius * em)} />
      {d && (
        <path
          d={d}
          data-arrow-end={kind}
          transform={`translate(${points.at(-1)?.join()}) rotate(${endAngle(points)}) scale(${em / 16})`}
        />
      )}
      {label && <ArrowLabel {...label} />}
      {order && <Dot points={points} order={order} radius={0.42 * em} />}
      {children}
    </g>
  );
}

/** A layer for arrows, whose origin is the corner of the nearest positioned ancestor. @param em in pixels */
export function Arrows({
  em,
  className,
  ...rest
}: ComponentProps<"svg"> & { readonly em: number }): ReactNode {
  return (
    <EmContext value={em}>
      <svg className={clsx("arrows", className)} style={{ fontSize: em }} aria-hidden {...rest} />
    </EmContext>
  );
}
