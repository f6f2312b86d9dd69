/** Downsamples long series for drawing, without hiding any outage. */
import type { GapPoint, Span } from "./types";

const NUMBERS = ["desired", "believed", "actual"] as const;

/** Keeps up to `limit` points: the first, and for each time slice the last and each count's extremes. */
export function foldPoints(points: readonly GapPoint[], limit: number): readonly GapPoint[] {
  if (points.length <= limit) return points;
  const from = points[0]?.at ?? 0;
  const width = ((points.at(-1)?.at ?? 0) - from + 1) / Math.floor((limit - 1) / (2 * NUMBERS.length + 1));
  const groups: GapPoint[][] = [];
  for (const point of points) (groups[Math.floor((point.at - from) / width)] ??= []).push(point);
  const kept = new Set([points[0]]);
  for (const group of Object.values(groups)) {
    kept.add(group.at(-1));
    for (const name of NUMBERS) {
      kept.add(group.reduce((a, b) => (b[name] < a[name] ? b : a)));
      kept.add(group.reduce((a, b) => (b[name] > a[name] ? b : a)));
    }
  }
  return points.filter((point) => kept.has(point));
}

/** Joins spans that lie closer to each other than `apart`. */
export function foldSpans<T extends Span>(spans: readonly T[], apart: number, join: (a: T, b: T) => T): T[] {
  const folded: T[] = [];
  for (const span of spans) {
    const last = folded.at(-1);
    if (last && span.from - last.to < apart) folded[folded.length - 1] = join(last, span);
    else folded.push(span);
  }
  return folded;
}
