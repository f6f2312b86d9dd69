/** The stations of one run of the user's `reconcile`: watch, cache, queue, each call, and its end. */
import type { CaptionText } from "../../../../i18n/captions";
import { insideMessages } from "../../../../i18n/inside";
import type { CallView, ReconcileView } from "../../../../../scene/inside/custom-types";
import type { ControllerProblem } from "../../../../../shared/contracts/controller";
import type { Station } from "../drawing";

/** A row of the call list. Its `title` is the call, and its `term` the result. */
export interface CallStation extends Station {
  readonly line: number | undefined;
  /** The label of the arrow to the API server. Undefined unless the call is a write. */
  readonly request?: string | undefined;
}

type Result = Pick<Station, "state" | "term" | "caption">;

/** Formats a call's object, with its namespace only if that differs from the reconciled key's. */
function objectOf({ kind, namespace, name }: CallView, { key }: ReconcileView): string {
  const isElsewhere = name !== "" && namespace !== "" && !key.startsWith(`${namespace}/`);
  return `${kind} ${isElsewhere ? `${namespace}/` : ""}${name}`.trim();
}

function successOf(call: CallView, reconcile: ReconcileView): Omit<Result, "state"> {
  const { custom, controller } = insideMessages();
  const { captions } = custom;
  const { method, kind, result, count, replicas } = call;
  const line = custom.line(call.line);
  const first = objectOf(call, reconcile);
  const object = count > 1 ? captions.andMore(first, count - 1) : first;
  const found = result.type === "read" ? result.count : 0;
  if (method === "list") return { term: custom.foundCount(found), caption: captions.list(line, kind, found) };
  if (method === "get") {
    const summary = replicas === undefined || count > 1 ? custom.found : `replicas ${replicas}`;
    return {
      term: found > 0 ? summary : controller.notThere,
      caption: captions.get(line, object, found > 0),
    };
  }
  const node = count > 1 ? undefined : call.node;
  const more = reconcile.cached.some((one) => one.kind === kind)
    ? captions.cacheLags
    : captions.notWatched(kind);
  return { term: node ?? custom.stored, caption: { ...captions.writes(line, method, object, node), more } };
}

/** Summarizes a cached kind by the run's first read. Its total would include system objects that the stage hides. */
export function firstReadOf(kind: string, reconcile: ReconcileView): string | undefined {
  const call = reconcile.calls.find((one) => one.kind === kind && one.result.type === "read");
  return call && `${objectOf(call, reconcile)}: ${successOf(call, reconcile).term}`;
}

function resultOf(call: CallView, reconcile: ReconcileView): Result {
  const { custom, controller } = insideMessages();
  const { captions } = custom;
  const { result, fault } = call;
  const line = custom.line(call.line);
  const unanswered: Result = {
    state: "failed",
    term: controller.noResponse,
    caption: captions.unanswered(line),
  };
  if (fault === "crash")
    return { state: "failed", term: custom.storedThenCrash, caption: captions.crashesAfter(line) };
  if (result.type === "pending")
    return reconcile.outcome === "running"
      ? { state: "waiting", term: "…", caption: captions.waits(line) }
      : unanswered;
  if (result.type !== "failed") return { state: "done", ...successOf(call, reconcile) };
  const { code, reason, message } = result;
  if (code === 0) return unanswered;
  const caption = fault ? captions.refused(line) : captions.fails(line, reason || String(code), message);
  return { state: "failed", term: `${code} ${reason}`, caption };
}

export function problemCaption({ type, line, message }: ControllerProblem): CaptionText {
  const { custom } = insideMessages();
  return custom.captions[type === "throw" ? "throws" : "crashes"](custom.line(line), message);
}

function endOf({ outcome, problem, calls, retryAfter, requeueAfter }: ReconcileView): Omit<Station, "id"> {
  const { captions, outcomes, again } = insideMessages().custom;
  if (outcome !== "returned") {
    const caption = problem ? problemCaption(problem) : captions.killed;
    const title = outcome === "threw" ? "throw" : outcomes[outcome];
    if (retryAfter === undefined) return { title, term: "", state: "failed", caption };
    const sentence = `${caption.sentence} ${captions.retries(retryAfter)}`;
    return { title, term: again(retryAfter), state: "failed", caption: { ...caption, sentence } };
  }
  const delay = requeueAfter ?? retryAfter;
  if (delay !== undefined)
    return {
      title: "return",
      term: again(delay),
      state: "done",
      caption: captions.requeues(delay),
    };
  const writes = calls.reduce((sum, { result, count }) => sum + (result.type === "written" ? count : 0), 0);
  const hasFailed = calls.some(({ result }) => result.type === "failed");
  return {
    title: "return",
    term: "",
    state: "done",
    caption: hasFailed ? captions.ignoresFailure : captions.returns(writes),
  };
}

export function callStationsOf(reconcile: ReconcileView): CallStation[] {
  const calls = reconcile.calls.map((call, index): CallStation => {
    const { method, kind, line, count } = call;
    return {
      id: `call-${index}`,
      line,
      title: `${method} ${count > 1 ? `${kind} ×${count}` : objectOf(call, reconcile)}`,
      request: method === "get" || method === "list" ? undefined : `${method} ${kind}`,
      ...resultOf(call, reconcile),
    };
  });
  if (reconcile.outcome === "running") return calls;
  return [...calls, { id: "end", line: reconcile.problem?.line, ...endOf(reconcile) }];
}

function triggerCaption({ change, retries, isInitial }: ReconcileView): CaptionText {
  const { custom, controller } = insideMessages();
  if (change) return controller.captions.watch(change.kind, change.name, change.type);
  if (isInitial) return custom.captions.started;
  return retries > 0 ? controller.captions.again : custom.captions.requeued;
}

/** @param hasLaterRuns the cache may have changed since this run read it */
export function triggerStationsOf(reconcile: ReconcileView | undefined, hasLaterRuns: boolean): Station[] {
  const { custom, controller } = insideMessages();
  const state = reconcile ? "done" : "ahead";
  const cache = reconcile && hasLaterRuns ? { ...custom.cache, term: custom.earlierCache } : custom.cache;
  return [
    { id: "watch", ...controller.stations.watch, state, caption: reconcile && triggerCaption(reconcile) },
    { id: "copy", ...cache, state, caption: reconcile && custom.captions.cache },
    { id: "queue", ...custom.queue, state, caption: reconcile && custom.captions.queue(reconcile.key) },
  ];
}
