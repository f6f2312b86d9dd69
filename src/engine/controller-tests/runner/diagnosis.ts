/** Finds the cause of a violation in the controller's recorded calls. Each cause states only recorded facts. */
import { isDeleting, objectKey, splitKey } from "../../../kubernetes/api/objects/meta";
import type { Reconcile } from "../../../cluster/custom-controller/activity";
import type { Causes, Entry } from "../results";
import { summarize, type LoggedCall } from "./call-log";
import type { Violation } from "./plan";
import { activePods } from "./site-plan";
import { describeObject } from "./store-log";
import type { TestRun } from "./test-run";

export interface Diagnosis {
  readonly cause: Entry<Causes>;
  /** The call to show. */
  readonly call?: LoggedCall | undefined;
}

type WriteCause =
  | "no-owner"
  | "deleted-owner"
  | "cross-namespace-owner"
  | "finalizer-removed"
  | "merge-patch"
  | "last-write"
  | "write";

const blame = (key: WriteCause, call: LoggedCall | undefined): Diagnosis | undefined =>
  call && { cause: { key, values: { write: summarize(call) } }, call };

function lastCall(reconcile: Reconcile | undefined): LoggedCall | undefined {
  const call = reconcile?.calls.at(-1);
  return reconcile && call && { ...call, reconcile };
}

/** Finds another running replica that created an object of the same kind, unknown to this reconcile. */
function concurrentCreate({ calls, changedAt }: TestRun, call: LoggedCall): Diagnosis | undefined {
  const { instance, calls: own } = call.reconcile;
  const seen = new Set(own.flatMap(({ objects }) => objects.map(({ metadata }) => metadata.uid)));
  const other = calls.storedSince(changedAt).findLast(({ method, kind, change, reconcile }) => {
    const isPeer =
      reconcile.instance !== instance && reconcile.instance.process.alive && instance.process.alive;
    const isUnseen = change && change.at <= (call.change?.at ?? 0) && !seen.has(change.object.metadata.uid);
    return isPeer && isUnseen && method === "create" && kind === call.kind;
  });
  return (
    other && {
      cause: { key: "both-copies", values: { write: summarize(call), other: summarize(other).object } },
      call,
    }
  );
}

const ownerOf = ({ change }: LoggedCall): string | undefined =>
  change?.object.metadata.ownerReferences?.[0]?.uid;

function staleRead({ driver: { store }, fault }: TestRun, call: LoggedCall): Diagnosis | undefined {
  const { calls, cached } = call.reconcile;
  const read = calls.findLast(({ method, kind, at }) => method === "list" && kind === "Pod" && at <= call.at);
  if (read === undefined || call.kind !== "Pod") return undefined;
  const pods = store.listAt(read.at).filter(({ kind }) => kind === "Pod");
  const seen = activePods(read.objects, ownerOf(call)).length;
  const stored = activePods(pods, ownerOf(call)).length;
  // With a complete cache, the list's filter hid the pods.
  const isComplete = cached.some(({ kind, count }) => kind === "Pod" && count === pods.length);
  if (seen >= stored || (isComplete && fault?.key !== "slow-watch")) return undefined;
  return {
    cause: { key: "stale-read", values: { line: read.line, seen, stored, write: summarize(call) } },
    call,
  };
}

function surplusPod({ driver: { store }, calls }: TestRun, call: LoggedCall): Diagnosis {
  const { reconcile, change } = call;
  const write = summarize(call);
  const existing = activePods(store.listAt(change?.at ?? call.at), ownerOf(call));
  const restarted = calls
    .storedSince(0)
    .some(({ reconcile: { instance } }) => instance !== reconcile.instance && !instance.process.alive);
  return {
    cause: { key: "surplus-create", values: { write, stored: existing.length - 1, restarted } },
    call,
  };
}

function badOwner({ calls, driver: { store }, plan, changedAt }: TestRun): Diagnosis | undefined {
  const creates = calls.storedSince(0).filter(({ method, kind }) => method === "create" && kind !== "Event");
  const orphan = creates.find(({ kind, change }) => {
    const stored = change && store.get(change.object);
    return kind === "Pod" && stored && !stored.metadata.ownerReferences?.length;
  });
  if (orphan && plan.cleanup === "owner") return blame("no-owner", orphan);
  const call = creates.findLast(({ at }) => at >= changedAt);
  const [reference] = call?.change?.object.metadata.ownerReferences ?? [];
  if (call === undefined || reference === undefined) return undefined;
  const owner = store.listAt(call.at).find(({ metadata }) => metadata.uid === reference.uid);
  if (owner === undefined) return blame("deleted-owner", call);
  return (owner.metadata.namespace ?? call.namespace) === call.namespace
    ? undefined
    : blame("cross-namespace-owner", call);
}

function badFinalizer({ calls, plan, driver, changedAt }: TestRun): Diagnosis | undefined {
  const [source] = plan.reconciled;
  if (plan.cleanup !== "finalizer" || source === undefined) return undefined;
  const object = describeObject(source);
  const removal = driver.store.changesOf(source).findLast(({ isRemoval }) => isRemoval);
  const call = calls
    .storedSince(0)
    .findLast(
      ({ method, kind, name }) =>
        method === "create" && kind === source.kind && name === source.metadata.name,
    );
  if (removal === undefined || call === undefined) return undefined;
  if (call.at > removal.at) return blame("last-write", call);
  if (!isDeleting(removal.object))
    return { cause: { key: "no-finalizer", values: { write: summarize(call), object } }, call };
  return blame(
    "finalizer-removed",
    calls.storedSince(changedAt).findLast((write) => summarize(write).object === object),
  );
}

/** Returns the reconciles of the test's own objects, or all reconciles if there is no exercise. */
function relevantReconciles({ calls, driver, plan }: TestRun, since: number): Reconcile[] {
  const keys = new Set([...plan.samples, ...driver.declared.values()].map(objectKey));
  return calls.reconcilesSince(since).filter(({ key }) => plan.count === undefined || keys.has(key));
}

function thrown(run: TestRun): Diagnosis | undefined {
  const byKey = [...Map.groupBy(relevantReconciles(run, run.changedAt), ({ key }) => key).values()];
  const failing = byKey.find((all) => all.findLast(({ endedAt }) => endedAt !== undefined)?.problem);
  const problem = failing?.findLast((reconcile) => reconcile.problem)?.problem;
  const first = failing?.find((reconcile) => reconcile.problem?.message === problem?.message);
  return problem && { cause: { key: "threw", values: problem }, call: lastCall(first) };
}

/** Finds a failed write that never succeeded later, and whose reconcile neither threw nor asked for a retry. */
function swallowed(
  { calls, changedAt }: TestRun,
  isRelevant: (call: LoggedCall, reason: string) => boolean,
): Diagnosis | undefined {
  for (const call of calls.writesSince(changedAt).reverse()) {
    const { result, reconcile } = call;
    if (result.type !== "failed" || !isRelevant(call, result.reason)) continue;
    if (reconcile.problem || reconcile.endedAt === undefined || reconcile.requeueAfter !== undefined)
      continue;
    const write = summarize(call);
    if (calls.storedSince(call.at).some((later) => summarize(later).object === write.object)) continue;
    const error = `${result.code} ${result.reason}${result.code === 422 ? `: ${result.message}` : ""}`;
    return { cause: { key: "swallowed", values: { write, error } }, call };
  }
  return undefined;
}

function repetition({ calls, changedAt }: TestRun): Diagnosis | undefined {
  const stored = calls.storedSince(changedAt);
  const all = calls.writesSince(changedAt);
  // Blame the writes that changed an object, unless nearly all writes were no-ops.
  const byLine = Map.groupBy(
    stored.length * 20 > all.length ? stored : all,
    ({ line, method }) => `${line} ${method}`,
  );
  const [busiest = []] = [...byLine.values()].sort((a, b) => b.length - a.length);
  const call = busiest[1] ?? busiest[0];
  return (
    call && { cause: { key: "repeated", values: { write: summarize(call), count: busiest.length } }, call }
  );
}

function notCalled({ calls, plan }: TestRun, since: number): Diagnosis {
  const [other] = plan.cleanup === "finalizer" ? calls.reconcilesSince(since) : [];
  const isCopy = other && plan.reconciled.some(({ metadata }) => metadata.name === splitKey(other.key).name);
  return {
    cause: isCopy ? { key: "copy-only", values: { object: other.key } } : { key: "not-called", values: {} },
  };
}

function inaction(run: TestRun): Diagnosis | undefined {
  const { calls, changedAt, instances, lastChange, plan } = run;
  const startedAt = instances.at(-1)?.startedAt ?? 0;
  const since = Math.max(changedAt, startedAt);
  const written = calls.storedSince(since);
  if (written.length > 0) return blame("last-write", written.at(-1));
  const reconciles = relevantReconciles(run, since);
  if (reconciles.length === 0) return notCalled(run, since);
  const call = lastCall(
    reconciles.findLast(({ key }) => plan.reconciled.map(objectKey).includes(key)) ?? reconciles.at(-1),
  );
  const restart = calls.faulted?.fault === "crash" ? "crash" : "restart";
  const event = lastChange?.key === "recreate" ? "recreation" : "change";
  const values = {
    count: reconciles.length,
    line: call?.line,
    after: startedAt > changedAt ? restart : event,
  } as const;
  const { faulted } = calls;
  return { cause: { key: "no-write", values }, call: faulted && faulted.at >= changedAt ? faulted : call };
}

function missedGoal(run: TestRun, { key, values }: Violation): Diagnosis | undefined {
  const hasSurplus =
    key === "left-over" || key === "not-deleted" || ("have" in values && values.have > values.wanted);
  const writes = run.calls.storedSince(0);
  const isOnObject = (call: LoggedCall): boolean =>
    "object" in values && summarize(call).object === values.object;
  if (key === "copy-unwanted" || key === "sample-deleted" || key === "pod-image" || key === "pod-spec")
    return blame("write", writes.findLast(isOnObject));
  const last = run.calls
    .writesSince(run.changedAt)
    .findLast((call) => isOnObject(call) && call.result.type === "written");
  if (key === "copy-extra-key" && last?.method === "patch") return blame("merge-patch", last);
  if (key === "copy-missing" && last?.method === "delete") return blame("write", last);
  if (key === "count-differs" && hasSurplus) {
    const call = writes.findLast(({ method, kind }) => method === "create" && kind === values.kind);
    return call && (concurrentCreate(run, call) ?? staleRead(run, call) ?? blame("write", call));
  }
  return (
    swallowed(run, ({ fault }) => fault === "refused") ??
    badOwner(run) ??
    (key === "left-over" ? badFinalizer(run) : undefined) ??
    thrown(run) ??
    swallowed(run, ({ method, kind }, reason) => {
      if (reason === "AlreadyExists") return key === "copy-differs" || (key === "pod-count" && !hasSurplus);
      return method !== "patchStatus" && kind !== "Event" && !(method === "delete" && reason === "NotFound");
    }) ??
    inaction(run)
  );
}

export function diagnose(run: TestRun, violation: Violation): Diagnosis | undefined {
  const { broken, calls } = run;
  const { key, values } = violation;
  if (broken) {
    const call = calls.writes.find(({ change }) => change === broken.change);
    if (call === undefined || key !== "too-many-pods") return blame("write", call);
    return concurrentCreate(run, call) ?? staleRead(run, call) ?? surplusPod(run, call);
  }
  if (key === "not-started") return blame("last-write", calls.storedSince(0).at(-1));
  if (key === "crashed") return values.type === "request-limit" ? badOwner(run) : undefined;
  if (key === "writes-at-rest") return repetition(run);
  if (key !== "runaway") return missedGoal(run, violation);
  if (values.unit === "writes") return badOwner(run) ?? repetition(run);
  const delay = calls.reconciles.findLast(({ endedAt }) => endedAt !== undefined)?.requeueAfter;
  return delay === undefined ? repetition(run) : { cause: { key: "requeued", values: { delay } } };
}
