/** Chart coordinates, in percent of the width and height. */
import type { Curve, GapView, Span } from "../../../../scene/gap/types";

export const SERIES = ["desired", "believed", "actual"] as const;
type SeriesName = (typeof SERIES)[number];

/** Plot size, in em. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Scale {
  readonly x: (time: number) => number;
  readonly y: (replicas: number) => number;
  /** Highest replica count on the y axis. */
  readonly top: number;
  /** Estimates the width of a text. */
  readonly widthOf: (words: string) => number;
}

export function scaleOf({ from, to, curve, other }: GapView, { width }: Size): Scale {
  const top = Math.max(
    1,
    ...curve.points.flatMap((point) => SERIES.map((name) => point[name])),
    ...(other?.points.map(({ actual }) => actual) ?? []),
  );
  return {
    top,
    x: (time) => Math.max(0, Math.min(100, (100 * (time - from)) / (to - from))),
    y: (replicas) => 100 - (100 * replicas) / top,
    widthOf: (words) => (100 * (0.54 * words.length + 0.4)) / width,
  };
}

export const placeOf = ({ x }: Scale, { from, to }: Span): { left: string; width: string } => ({
  left: `${x(from)}%`,
  width: `${x(to) - x(from)}%`,
});

/** SVG step path for one series. */
export function stepPath({ points, end }: Curve, name: SeriesName, { x, y }: Scale): string {
  const steps = points.map((point, i) => {
    if (i === 0) return `M0 ${y(point[name])}`;
    return point[name] === points[i - 1]?.[name]
      ? ""
      : `H${x(point.at).toFixed(3)}V${y(point[name]).toFixed(2)}`;
  });
  return `${steps.join("")}H${x(end)}`;
}

const COUNT_STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000];
const TIME_STEPS = [0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600].map(
  (seconds) => seconds * 1e6,
);

/** Round values from 0 to `max`, in at most `maxSteps` intervals. */
function ticks(steps: readonly number[], max: number, maxSteps: number): number[] {
  const minStep = max / Math.max(1, maxSteps);
  const largest = steps.at(-1) ?? 1;
  const step = steps.find((one) => one >= minStep) ?? Math.ceil(minStep / largest) * largest;
  return Array.from({ length: Math.floor(max / step) + 1 }, (_, i) => i * step);
}

/** Y-axis ticks, always including the maximum. */
export function countTicks(top: number, { height }: Size): number[] {
  const maxSteps = Math.max(1, height / 1.2);
  return [
    ...ticks(COUNT_STEPS, top, Math.min(6, maxSteps)).filter((tick) => top - tick >= top / maxSteps),
    top,
  ];
}

export const timeTicks = (length: number, { width }: Size): number[] =>
  ticks(TIME_STEPS, length, Math.min(8, width / 6.5));
