/** The inside view of the user's controller: one call of its `reconcile`, with each `k8s` call. */
import { at } from "../../shared/data/record";
import { SyncRound } from "../../kubernetes/client/sync-round";
import {
  controllerActivityOf,
  type Reconcile,
  type RecordedCall,
} from "../../cluster/custom-controller/activity";
import type { Round } from "../../machine/kernel/round";
import { queueStateOf } from "./controller";
import { controllerStatusOf } from "./custom-status";
import type { CallView, CustomPicture, ReconcileBrief, ReconcileView } from "./custom-types";
import type { Reader, ReaderContext } from "./reader";
import { changeOf, nameOf } from "./sync-view";

/** A loop's calls beyond this number are counted in its last row. */
const MAX_ROWS_PER_LINE = 3;
const MAX_ROWS = 24;

export const reconcileOf = (round: Round): Reconcile | undefined =>
  controllerActivityOf(round.process.kernel).byRound.get(round);

export const isWrite = ({ method }: RecordedCall): boolean => method !== "get" && method !== "list";

function callView({ objects, fault, ...call }: RecordedCall, time: number): CallView {
  const replicas = call.method === "get" && at(objects[0], "spec.replicas");
  const view = { ...call, count: 1, replicas: typeof replicas === "number" ? replicas : undefined };
  if ((call.endedAt ?? 0) > time) return { ...view, result: { type: "pending" } };
  return fault ? { ...view, fault } : view;
}

function rowsOf(
  { calls }: Reconcile,
  time: number,
  selected: RecordedCall | undefined,
): Pick<ReconcileView, "calls" | "unlisted" | "focus"> {
  const rows: CallView[] = [];
  const rowsByKey = new Map<string, number[]>();
  let unlisted = 0;
  let focus: number | undefined;
  for (const call of calls.filter((one) => one.at <= time)) {
    const view = callView(call, time);
    const { line, method, kind, result } = view;
    const outcome = result.type === "read" ? result.count : result.type === "failed" && result.reason;
    const key = [line, method, kind, result.type, outcome].join();
    const similar = rowsByKey.get(key) ?? [];
    const index = similar[MAX_ROWS_PER_LINE - 1] ?? -1;
    const group = rows[index];
    if (call === selected) focus = rows.push(view) - 1;
    else if (call.fault) rows.push(view);
    else if (group) rows[index] = { ...group, count: group.count + 1 };
    else if (rows.length >= MAX_ROWS) unlisted++;
    else rowsByKey.set(key, [...similar, rows.push(view) - 1]);
  }
  return { calls: rows, unlisted, focus };
}

function outcomeOf({ endedAt, problem, instance, calls }: Reconcile, time: number): ReconcileView["outcome"] {
  if ((endedAt ?? calls.at(-1)?.endedAt ?? calls.at(-1)?.at ?? 0) > time) return "running";
  if (problem) return problem.type === "throw" ? "threw" : "crashed";
  if (endedAt !== undefined) return "returned";
  return instance.process.alive ? "running" : "killed";
}

function briefOf(round: Round, time: number): ReconcileBrief[] {
  const reconcile = reconcileOf(round);
  if (!reconcile) return [];
  const ended = reconcile.calls.filter((call) => (call.endedAt ?? call.at) <= time);
  const methods = ended.flatMap(({ result, method }) => (result.type === "written" ? method : []));
  return [
    {
      id: round.id,
      at: round.at,
      pod: nameOf(reconcile.instance.pod),
      outcome: outcomeOf(reconcile, time),
      writes: methods.length,
      method: new Set(methods).size === 1 ? methods[0] : undefined,
      hasFailedCall: ended.some(({ result }) => result.type === "failed"),
    },
  ];
}

/** A key without a change comes from the first list, unless an earlier round requeued it. */
function isInitial({ change, process, loop, subject, id, at: time }: SyncRound): boolean {
  const { rounds = [], forgottenAt = -1 } = process.kernel.rounds?.rings.get(process.id)?.get(loop) ?? {};
  const mayFollowEvicted = forgottenAt >= process.startedAt && forgottenAt < time;
  const follows = rounds.some((one) => one.id < id && one.process === process && one.subject === subject);
  return !change && !follows && !mayFollowEvicted;
}

export function customPicture(context: ReaderContext, selected?: RecordedCall): CustomPicture {
  const { cluster, round, rounds, time, detail } = context;
  const record = round && reconcileOf(round);
  const { instances } = controllerActivityOf(cluster.kernel);
  const isPast = time < cluster.kernel.now;
  const picture: CustomPicture = {
    kind: "custom",
    status: isPast ? undefined : controllerStatusOf(cluster, record?.instance.pod ?? detail),
    replicas: instances.filter(({ process }) => process.alive).length,
    reconcile: undefined,
    rounds: rounds.flatMap((one) => briefOf(one, time)),
    followsNewest: false,
    ...queueStateOf(context),
  };
  if (!record || !(round instanceof SyncRound)) return picture;
  const { key, cached, problem, requeueAfter, instance } = record;
  const earlier = instances.at(-1)?.source === instance.source ? "attempt" : "code";
  const outcome = outcomeOf(record, time);
  const reconcile: ReconcileView = {
    key,
    source: instance.source,
    pod: nameOf(instance.pod),
    earlier: instance.process.alive || isPast ? undefined : earlier,
    change: changeOf(round),
    isInitial: isInitial(round),
    retries: round.queue?.retries ?? 0,
    retryAfter: round.retryAfter,
    cached,
    ...rowsOf(record, time, selected),
    outcome,
    problem: outcome === "running" ? undefined : problem,
    requeueAfter,
  };
  return { ...picture, reconcile };
}

export const customReader: Reader<CustomPicture> = {
  matters: (round) => {
    const { problem, calls = [] } = reconcileOf(round) ?? {};
    return problem !== undefined || calls.some(isWrite);
  },
  picture: customPicture,
};
