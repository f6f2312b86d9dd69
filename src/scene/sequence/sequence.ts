/** Builds the sequence diagram of the effects of one user action or timer-driven event. */
import type { Depth } from "../../shared/contracts/views";
import type { Cluster } from "../../cluster/cluster";
import { detailOf } from "./detail";
import { lanesOf } from "./lanes";
import { ELECTION_WINDOW } from "./messages";
import { Replay } from "./replay";
import { rootsOf, type Action } from "./roots";
import { rowOf } from "./rows";
import { groupsAt, isSegmentComplete, MAX_ROWS, traceSegmentAt } from "./trace-segment";
import type { Root, SequenceQuery, SequenceView } from "./types";

/** The maximum number of roots, applied separately to actions and to timer-driven events. */
const MAX_ROOTS = 8;

const replays = new WeakMap<Cluster, Replay>();

/** The last action. At message depth, prefers the election it triggered, which other messages would obscure. */
function defaultRoot(cluster: Cluster, roots: readonly Root[], time: number, depth: Depth): Root | undefined {
  const past = roots.filter(({ at }) => at <= time);
  const action = past.findLast(({ deed }) => deed);
  if (!action) return past.at(-1);
  const next = roots
    .slice(roots.indexOf(action) + 1)
    .find(({ deed, label }) => deed ?? label.key === "leads");
  if (depth !== "messages" || !next || next.deed || next.at - action.at >= ELECTION_WINDOW) return action;
  const first = traceSegmentAt(cluster, next, roots)?.first;
  return first === action || first === next ? next : action;
}

/** Caches a replay until the root changes, or one is requested that reaches the `last` consequence. */
function replayOf(cluster: Cluster, root: Root, last: number, isWanted: boolean): Replay | undefined {
  const kept = replays.get(cluster);
  if (kept?.root.id !== root.id || (isWanted && kept.endsBefore(last) && !kept.isFinal))
    replays.delete(cluster);
  if (isWanted && !replays.has(cluster)) replays.set(cluster, new Replay(cluster, root));
  const replay = replays.get(cluster);
  replay?.work();
  return replay;
}

/** @returns null if the result still matches `query.known` */
export function sequenceOf(
  cluster: Cluster,
  query: SequenceQuery,
  actions: readonly Action[],
): SequenceView | null {
  const { at = Infinity, depth = "decisions", open = null } = query;
  const all = rootsOf(cluster, cluster.kernel.trace.factsAfter(0), actions);
  const root = all.find(({ id }) => id === query.root) ?? defaultRoot(cluster, all, at, depth);
  let segment = root && traceSegmentAt(cluster, root, all);
  const last = segment?.facts.at(-1)?.at ?? 0;
  const replay =
    root && !isSegmentComplete(segment, depth)
      ? replayOf(cluster, root, last, query.replay === true)
      : undefined;
  if (root && replay?.cluster) segment = traceSegmentAt(replay.cluster, root, all);
  const source = replay?.cluster ?? cluster;
  const progress = replay?.cluster ? undefined : replay?.progress;
  const isBehind = replay?.endsBefore(last) === true;
  const isForgotten = replay?.cluster
    ? isBehind && !replay.isFinal
    : root !== undefined && !isSegmentComplete(segment, depth);
  const { facts = [], messages = [] } = segment ?? {};
  const stamp = [
    depth,
    root?.id,
    all.at(-1)?.id,
    facts.length,
    messages.length,
    open,
    progress,
    isForgotten,
    isBehind,
  ].join(" ");
  if (stamp === query.known) return null;
  const groups = progress === undefined ? groupsAt(source, segment, depth, query.systemPods) : [];
  const shown = groups.slice(0, MAX_ROWS);
  const opened = shown[open ?? -1]?.[0];
  const newest = new Set([
    root,
    ...all.filter(({ deed }) => deed).slice(-MAX_ROOTS),
    ...all.filter(({ deed }) => !deed).slice(-MAX_ROOTS),
  ]);
  return {
    stamp,
    depth,
    root,
    first: segment?.first,
    began: Math.min(segment?.first.at ?? 0, shown[0]?.[0].at ?? Infinity),
    roots: all.filter((one) => newest.has(one)),
    lanes: lanesOf(shown.flat().flatMap(({ from, to }) => (from && to ? [from, to] : []))),
    rows: shown.map(rowOf),
    isCut: groups.length > MAX_ROWS || replay?.isCut === true || isBehind,
    isForgotten,
    progress,
    detail:
      opened &&
      detailOf(source, opened, [...messages, ...shown.flatMap(([{ message }]) => message ?? [])], open ?? 0),
  };
}
