/** The wires, and the numbered path of the current step. */
import { m } from "framer-motion";
import type { ReactNode } from "react";
import type { ReconcilerView } from "../../../../scene/loops/types";
import { loopsMessages } from "../../../i18n/loops";
import { useReducedMotion } from "../../core/hooks/use-media";
import { bottom, svgPath, type Point, type Rect } from "../shared/kit/geometry";
import { hasPart, isInManager, isOnWorker, MANAGER, USER, type LoopsLayout } from "./layout";
import { arrowsOf, providerArrow, storeArrow, wireBelow, wireBeside, wireTo, type Arrow } from "./routes";
import type { ProviderCall, Step } from "./step";
import "./wires.css";

interface WiresProps {
  readonly layout: LoopsLayout;
  readonly loops: readonly ReconcilerView[];
  /** The step's arrows replace the wires that they run along. */
  readonly step: Step | undefined;
}

export function Wires({ layout, loops, step }: WiresProps): ReactNode {
  if (!hasPart(layout, "kube-apiserver")) return null;
  const { manager, workers, size } = layout;
  const actors = step?.actors.filter(({ watches, writes }) => watches || writes) ?? [];
  const hasArrows = (id: string): boolean => actors.some((actor) => actor.id === id);
  const isBelow = (points: readonly Point[]): boolean =>
    (points.at(-1)?.[1] ?? 0) > bottom(layout.controlPlane);
  const inManager = loops.filter(isInManager);
  const isManagerActing = hasArrows(MANAGER) || inManager.some(({ id }) => hasArrows(id));
  const standalone = loops.filter(
    (loop) => !(manager && isInManager(loop)) && !isOnWorker(loop) && !hasArrows(loop.id),
  );
  const wires: readonly (readonly [readonly Point[], (ReconcilerView | undefined)?])[] = [
    [step?.isStored || !hasPart(layout, "etcd") ? [] : storeArrow(layout).points],
    [wireTo(layout, USER)],
    [manager && !isManagerActing ? wireBeside(layout, manager) : [], inManager[0]],
    ...standalone.map((loop) => [wireTo(layout, loop.id), loop] as const),
    ...[...workers].map(([name, { box }]) => {
      const own = loops.filter((loop) => isOnWorker(loop) && loop.id === `${loop.kind}/${name}`);
      const hasWire = own.length > 0 && !own.some(({ id }) => hasArrows(id));
      return [hasWire ? wireBelow(layout, box) : [], own[0]] as const;
    }),
  ];
  return (
    <svg className="loops-wires" width={size.w} height={size.h} aria-hidden>
      {wires.map(([points, loop], at) => {
        const isIdle = loop?.isDisconnected ?? loop?.state === "stopped";
        const [x = 0, y = 0] = points.at(-1) ?? [];
        return (
          points.length > 0 && (
            <g key={at} data-down={isIdle || undefined}>
              <path d={svgPath(points)} />
              {loop?.isDisconnected && isBelow(points) && (
                <text x={x} y={y - layout.font * 0.66} textAnchor="middle">
                  {loopsMessages().noConnection}
                </text>
              )}
            </g>
          )
        );
      })}
      {/* A watch and a write run on both sides of the shared wire, which is covered between them. */}
      {actors.map(({ id, watches, writes }) => {
        const points = wireTo(layout, id);
        return watches && writes && isBelow(points) && <path key={id} d={svgPath(points)} data-covered />;
      })}
    </svg>
  );
}

/** The time that a message takes along one arrow (s). */
export const LEG_SECONDS = 0.45;

export interface Leg {
  readonly kind: "watch" | "write" | "store" | "call" | ProviderCall;
  /** Only the first is labelled. */
  readonly arrows: readonly Arrow[];
}

/** The parts of a step's path, in order. `row` is that of the written record. */
export function legsOf(
  layout: LoopsLayout,
  { actors, isStored, isCall, providerCall }: Step,
  row: Rect | undefined,
  freeSlot?: Rect,
): Leg[] {
  const arrows = (kind: "watch" | "write"): Arrow[] =>
    actors.flatMap(({ id, watches, writes }) =>
      (kind === "watch" ? watches : writes) ? (arrowsOf(layout, id, watches && writes)?.[kind] ?? []) : [],
    );
  // With neither its writer nor its record drawn, the arrow would seem to point at another record.
  const isUnseen = layout.parts !== undefined && !row && arrows("write").length === 0;
  const reachesEtcd = isStored && !isUnseen && hasPart(layout, "etcd") && hasPart(layout, "kube-apiserver");
  const legs: Leg[] = [
    { kind: isCall ? "call" : "watch", arrows: arrows("watch") },
    ...(providerCall
      ? [{ kind: providerCall, arrows: actors.flatMap(({ id }) => providerArrow(layout, id) ?? []) }]
      : []),
    { kind: isCall ? "call" : "write", arrows: arrows("write") },
    { kind: "store", arrows: reachesEtcd ? [storeArrow(layout, row ?? freeSlot)] : [] },
  ];
  return legs.filter((leg) => leg.arrows.length > 0);
}

/** The share of the polyline's length at each of its points. */
function progressOf(points: readonly Point[]): number[] {
  let length = 0;
  const distances = points.map(([x, y], at) => {
    const [x0, y0] = points[at - 1] ?? [x, y];
    return (length += Math.hypot(x - x0, y - y0));
  });
  return distances.map((distance) => distance / length);
}

interface ArrowProps {
  readonly points: readonly Point[];
  readonly font: number;
  /** The time at which the message leaves (s); undefined if none is animated. */
  readonly delay: number | undefined;
}

function ArrowShape({ points, font, delay }: ArrowProps): ReactNode {
  const [[x0, y0] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const size = font * 0.6;
  const [dx, dy] = [Math.sign(x - x0) * size, Math.sign(y - y0) * size];
  const base: Point = [x - dx, y - dy];
  const head: Point[] = [
    [x, y],
    [base[0] - dy / 2, base[1] - dx / 2],
    [base[0] + dy / 2, base[1] + dx / 2],
  ];
  const travel = {
    delay: delay ?? 0,
    duration: LEG_SECONDS,
    times: progressOf(points),
    ease: "linear",
  } as const;
  return (
    <>
      <path d={svgPath([...points.slice(0, -1), base])} />
      <polygon points={head.join(" ")} />
      {delay !== undefined && (
        <m.circle
          r={font * 0.42}
          initial={{ opacity: 0, cx: points[0]?.[0] ?? 0, cy: points[0]?.[1] ?? 0 }}
          animate={{ cx: points.map(([px]) => px), cy: points.map(([, py]) => py), opacity: [0, 1, 1, 0] }}
          transition={{ cx: travel, cy: travel, opacity: { ...travel, times: [0, 0.05, 0.9, 1] } }}
        />
      )}
    </>
  );
}

export function StepPath({
  layout,
  legs,
}: {
  readonly layout: LoopsLayout;
  readonly legs: readonly Leg[];
}): ReactNode {
  const isStill = useReducedMotion();
  const { font, size } = layout;
  return (
    <svg className="loops-path" width={size.w} height={size.h} aria-hidden>
      {legs.map(({ kind, arrows }, at) => {
        const delay = isStill ? undefined : at * LEG_SECONDS;
        const [first] = arrows;
        return (
          <m.g
            key={kind}
            data-leg={kind}
            initial={!isStill && layout.variant !== "slide" && { opacity: 0 }}
            animate={{ opacity: 1 }}
            transition={{ delay: delay ?? 0, duration: 0.15 }}
          >
            {arrows.map(({ points }) => (
              <ArrowShape key={points.join()} points={points} font={font} delay={delay} />
            ))}
            {first && (
              <text x={first.label[0]} y={first.label[1]} textAnchor={first.anchor}>
                {first.hasWord ? `${at + 1} ${loopsMessages().legs[kind]}` : at + 1}
              </text>
            )}
          </m.g>
        );
      })}
    </svg>
  );
}
