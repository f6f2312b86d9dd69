/** Builds the Gap chart from the log. */
import { compareText } from "../../shared/text/compare";
import type { Cluster } from "../../cluster/cluster";
import { SECOND } from "../../machine/kernel/time";
import { hasSameNumbers } from "./counter";
import { foldPoints, foldSpans } from "./fold";
import { gapLogOf } from "./recorder";
import { isAtRest, stretchesOf } from "./stretches";
import type { Curve, GapLog, GapPoint, GapQuery, GapView, RequestRun, Series, Span } from "./types";

const MAX_POINTS = 1400;
const MAX_ROWS = 60;
const MAX_RUNS = 200;
/** Padding before and after the story, as a fraction of its length. */
const MARGIN = 0.06;
const NONE: GapPoint = { at: 0, desired: 0, believed: 0, actual: 0, wait: undefined };

interface BranchLog {
  readonly log: GapLog;
  readonly end: number;
}

const isUserWorkload = (id: string): boolean => id.split("/")[1] !== "kube-system";
const pointsOf = ({ log }: BranchLog, id: string): readonly GapPoint[] => log.series.get(id)?.points ?? [];
const pointAt = (points: readonly GapPoint[], time: number): GapPoint =>
  points.findLast(({ at }) => at <= time) ?? NONE;

export function gapOf(cluster: Cluster, query: GapQuery, other?: BranchLog): GapView {
  const { openedAt, kernel } = cluster;
  const { now } = kernel;
  const own = { log: gapLogOf(cluster), end: now };
  const branches = other ? [own, other] : [own];
  const workloads = [...new Set(branches.flatMap(({ log }) => [...log.series.keys()]))].sort(
    (a, b) => Number(isUserWorkload(b)) - Number(isUserWorkload(a)) || compareText(a, b),
  );
  const { at: time = now, from = 0, until = 0 } = query;
  const workload = chooseWorkload(own, workloads, query);
  const series = own.log.series.get(workload);
  const wanted = query.fromRest ? openedBefore(pointsOf(own, workload), from) : causeTime(series, query);
  const known = (series?.isCut && series.points[0]?.at) ?? openedAt;
  const origin = Math.max(known, Math.min(wanted, now));
  const end = Math.max(...branches.map((one) => one.end));
  const last = Math.max(until, ...branches.map((one) => lastChange(one, workload)));
  const length = Math.max(SECOND, (last > origin ? last : end) - origin);
  const span = { from: origin - MARGIN * length, to: origin + (1 + MARGIN) * length };
  // Extend the first point back over the time before the log began.
  const cut = (branch: BranchLog): GapPoint[] => {
    const points = pointsOf(branch, workload);
    const first = points[0]?.at === known && span.from <= known ? points[0] : pointAt(points, span.from);
    return [
      { ...first, at: span.from },
      ...points.filter((one) => one !== first && one.at > span.from && one.at <= span.to),
    ];
  };
  const points = cut(own);
  const curve = curveOf(own, points, { ...span, origin }, time);
  return {
    ...span,
    workload,
    workloads,
    time,
    now,
    origin,
    isCut: known > Math.max(wanted, openedAt),
    curve,
    other: other && curveOf(other, cut(other), { ...span, origin }, time),
    stretches: stretchesOf(points, curve.end),
    about: [workload, ...(series?.about ?? [])],
    disruptedHosts: [...(series?.disruptedAt ?? [])].flatMap(([host, at]) => (at >= origin ? host : [])),
  };
}

/** Prefers the selected workload, then the narrated one, then one that changed, then any. */
function chooseWorkload(
  own: BranchLog,
  workloads: readonly string[],
  { chosen = [], narratedIds = [], from = 0 }: GapQuery,
): string {
  const named = (ids: readonly string[], among: readonly string[]): string | undefined =>
    ids.map((id) => among.find((one) => one === id || own.log.series.get(one)?.about.has(id))).find(Boolean);
  const others = workloads.filter(isUserWorkload);
  const hasChanged = (id: string): boolean => (pointsOf(own, id).at(-1)?.at ?? 0) > from;
  return (
    named(chosen, workloads) ?? named(narratedIds, others) ?? others.find(hasChanged) ?? workloads[0] ?? ""
  );
}

function openedBefore(points: readonly GapPoint[], time: number): number {
  const rest = points.findLastIndex((point) => point.at <= time && isAtRest(point));
  return Math.min(time, points[rest + 1]?.at ?? time);
}

function causeTime(series: Series | undefined, { from = 0, faults = [] }: GapQuery): number {
  if (!series || !faults.some(({ at }) => at === from)) return from;
  const opened = openedBefore(series.points, from);
  const cause = faults.findLast(
    ({ at, host }) => at <= from && (series.disruptedAt.get(host) ?? -1) >= Math.max(at, opened),
  );
  return cause?.at ?? from;
}

/** The time of the last change, so that the chart does not keep growing while the cluster is idle. */
function lastChange(branch: BranchLog, workload: string): number {
  const last = pointsOf(branch, workload).at(-1) ?? NONE;
  return isAtRest(last) ? Math.max(last.at, branch.log.failed.at(-1)?.to ?? 0) : branch.end;
}

function curveOf(
  { log, end }: BranchLog,
  points: readonly GapPoint[],
  { from, to, origin }: Span & Pick<GapView, "origin">,
  time: number,
): Curve {
  const rows = points.filter((point, i) => i === 0 || !hasSameNumbers(point, points[i - 1] ?? NONE));
  const within = (runs: readonly RequestRun[]): RequestRun[] =>
    foldSpans(
      runs.filter((run) => run.to >= from && run.from <= to),
      (to - from) / MAX_RUNS,
      (a, b) => ({ ...a, to: b.to, last: b.last, count: a.count + b.count }),
    );
  const clip = (run: Span): Span => ({ from: Math.max(from, run.from), to: Math.min(to, run.to) });
  return {
    points: foldPoints(rows, MAX_POINTS),
    rows: foldPoints(rows, MAX_ROWS),
    changes: rows.length,
    isFolded: rows.length > MAX_POINTS,
    end: Math.max(from, Math.min(end, to)),
    current: pointAt(points, Math.max(from, time)),
    asked: within(log.asked).map(clip),
    // An outage that ended in the margin belongs to an earlier story.
    outages: within(log.failed.filter((run) => run.to >= origin)).map((run) => ({
      ...clip(run),
      failed: run.count,
      total: run.last - run.first + 1,
    })),
  };
}
