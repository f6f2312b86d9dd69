/** Selects the pods that a drain may remove, with reasons for the others (kubectl `pkg/drain/filters.go`). */
import { parseTime } from "../../../shared/time/time";
import type { Volume } from "../../../kubernetes/api/types";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import { fail, Failure } from "../cli/failure";
import type { Context } from "../context";
import { itemsOf } from "../resource/builder";
import type { AnyObject } from "../resource/info";

const MIRROR = "kubernetes.io/config.mirror";

export interface Pod extends AnyObject {
  readonly spec?: { readonly volumes?: readonly Volume[] };
  readonly status?: { readonly phase?: string };
}

/** A filter's decision on whether to remove a pod. */
interface Verdict {
  readonly goes: boolean;
  readonly warning?: string;
  readonly error?: string;
}

export interface DrainablePods {
  readonly pods: readonly Pod[];
  /** Empty if there are no warnings. */
  readonly warnings: string;
  readonly failures: readonly Failure[];
}

/** Lists and filters the pods on a node. @throws Failure if the list request fails */
export function* findDrainablePods(context: Context, node: string): Task<DrainablePods> {
  const query = {
    labelSelector: context.flags.string("pod-selector"),
    fieldSelector: `spec.nodeName=${node}`,
  };
  const limit = { limit: context.flags.string("chunk-size") };
  const pods: Pod[] = [];
  let token = "";
  do {
    const more = token === "" ? {} : { continue: token };
    const list = yield* context.rest.get<AnyObject>("/api/v1/pods", { ...query, ...limit, ...more });
    pods.push(...((itemsOf(list) ?? []) as readonly Pod[]));
    token = (list.metadata?.["continue"] as string | undefined) ?? "";
  } while (token !== "");
  const verdicts: { readonly pod: Pod; readonly verdict: Verdict }[] = [];
  for (const pod of pods) verdicts.push({ pod, verdict: yield* applyFilters(context, pod) });
  const warnings = grouped(verdicts, ({ warning }) => warning);
  const errors = grouped(verdicts, ({ error }) => error);
  return {
    pods: verdicts.filter(({ verdict }) => verdict.goes).map(({ pod }) => pod),
    warnings: warnings.join("; "),
    failures: errors.map((text) => fail(`cannot delete ${text}`)),
  };
}

/** Groups pods by message, in the form `message: namespace/name, …`. */
function grouped(
  verdicts: readonly { readonly pod: Pod; readonly verdict: Verdict }[],
  messageOf: (verdict: Verdict) => string | undefined,
): string[] {
  const groups = new Map<string, string[]>();
  for (const { pod, verdict } of verdicts) {
    const message = messageOf(verdict);
    if (message === undefined) continue;
    groups.set(message, [...(groups.get(message) ?? []), `${pod.metadata?.namespace}/${pod.metadata?.name}`]);
  }
  return [...groups].map(([message, names]) => `${message}: ${names.join(", ")}`);
}

const GOES: Verdict = { goes: true };

/** Runs the filters in order. Returns the first verdict that keeps the pod, or else the last. */
function* applyFilters(context: Context, pod: Pod): Task<Verdict> {
  let verdict = GOES;
  for (const rule of [skipDeleted, ofDaemonSet, mirror, localStorage, unreplicated]) {
    verdict = yield* rule(context, pod);
    if (!verdict.goes) return verdict;
  }
  return verdict;
}

function finished({ status }: Pod): boolean {
  return status?.phase === "Succeeded" || status?.phase === "Failed";
}

function controllerOf({ metadata }: Pod) {
  return metadata?.ownerReferences?.find((owner) => owner.controller === true);
}

function* skipDeleted(context: Context, pod: Pod): Task<Verdict> {
  return isLongGone(context, pod) ? { goes: false } : GOES;
}

/** Whether the pod has been terminating for longer than `--skip-wait-for-delete-timeout`. */
export function isLongGone(context: Context, { metadata }: Pod): boolean {
  const limit = context.flags.int("skip-wait-for-delete-timeout");
  if (limit <= 0 || metadata?.deletionTimestamp === undefined) return false;
  return context.io.process.wallTime - parseTime(metadata.deletionTimestamp) > limit * SECOND;
}

function* ofDaemonSet({ flags, rest }: Context, pod: Pod): Task<Verdict> {
  const owner = controllerOf(pod);
  if (owner?.kind !== "DaemonSet" || finished(pod)) return GOES;
  const path = `/apis/apps/v1/namespaces/${pod.metadata?.namespace}/daemonsets/${owner.name}`;
  const response = yield* rest.attempt("GET", path);
  if (response instanceof Failure) {
    if (response.status?.reason === "NotFound" && flags.bool("force"))
      return { goes: true, warning: response.message };
    return { goes: false, error: response.message };
  }
  if (!flags.bool("ignore-daemonsets"))
    return { goes: false, error: "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)" };
  return { goes: false, warning: "ignoring DaemonSet-managed Pods" };
}

function* mirror(_context: Context, { metadata }: Pod): Task<Verdict> {
  return metadata?.annotations?.[MIRROR] === undefined ? GOES : { goes: false };
}

function* localStorage({ flags }: Context, pod: Pod): Task<Verdict> {
  const local = pod.spec?.volumes?.some((volume) => volume.emptyDir !== undefined) === true;
  if (!local || finished(pod)) return GOES;
  if (flags.bool("delete-emptydir-data")) return { goes: true, warning: "deleting Pods with local storage" };
  return { goes: false, error: "Pods with local storage (use --delete-emptydir-data to override)" };
}

function* unreplicated({ flags }: Context, pod: Pod): Task<Verdict> {
  if (finished(pod) || controllerOf(pod) !== undefined) return GOES;
  if (flags.bool("force")) return { goes: true, warning: "deleting Pods that declare no controller" };
  return { goes: false, error: "Pods that declare no controller (use --force to override)" };
}
