/** Builds the kubelet's pod status patch (`pkg/kubelet/status/status_manager.go` mergePodStatus, syncPod). */
import { deepEqual } from "../../../../shared/data/deep-equal";
import type { PodCondition, PodStatus } from "../../../api/types";
import { OWN_CONDITIONS } from "./pod-conditions";

export function isOver({ phase }: PodStatus): boolean {
  return phase === "Succeeded" || phase === "Failed";
}

/** Withholds a terminal phase by keeping the stored phase, reason and message. */
export function notYetOver({ phase, reason, message }: PodStatus, next: PodStatus): PodStatus {
  const { phase: _phase, reason: _reason, message: _message, ...rest } = next;
  const held: PodStatus = { ...rest };
  if (phase !== undefined) held.phase = phase;
  if (reason !== undefined) held.reason = reason;
  if (message !== undefined) held.message = message;
  if (next.conditions !== undefined) held.conditions = next.conditions.filter((c) => !isOwnDisruption(c));
  return held;
}

/** Returns the status patch, or undefined if nothing changed. */
export function statusPatch(uid: string, base: PodStatus, next: PodStatus): object | undefined {
  const patch: Record<string, unknown> = {};
  const from = base as Readonly<Record<string, unknown>>;
  const to = next as Readonly<Record<string, unknown>>;
  for (const key in to) {
    if (key === "conditions" || deepEqual(from[key], to[key])) continue;
    patch[key] = to[key];
  }
  // These lists are merged by IP rather than replaced, so old entries need explicit deletion.
  for (const key of ["podIPs", "hostIPs"] as const) {
    if (patch[key] !== undefined) patch[key] = withoutOld(base[key] ?? [], next[key] ?? []);
  }
  const conditions = changedConditions(base.conditions ?? [], next.conditions ?? []);
  if (conditions.length > 0) {
    patch["$setElementOrder/conditions"] = orderOf(base.conditions ?? [], next.conditions ?? []);
    patch["conditions"] = conditions;
  }
  for (const key of ["podIP", "podIPs", "reason", "message", "containerStatuses", "initContainerStatuses"]) {
    if (from[key] !== undefined && to[key] === undefined) patch[key] = null;
  }
  for (const key in patch) if (key !== "") return { metadata: { uid }, status: patch };
  return undefined;
}

type Address = { readonly ip?: string };

function withoutOld(base: readonly Address[], next: readonly Address[]): object[] {
  const gone = base.filter(({ ip }) => !next.some((address) => address.ip === ip));
  return [...next, ...gone.map(({ ip }) => ({ $patch: "delete", ip }))];
}

/** Transient conditions, which the patch must delete. */
const PASSING: ReadonlySet<string> = new Set(["PodResizePending", "PodResizeInProgress"]);

/** True if the condition records termination by the kubelet. */
function isOwnDisruption({ type, reason }: PodCondition): boolean {
  return type === "DisruptionTarget" && reason === "TerminationByKubelet";
}

/** Returns the changed conditions, with removed fields set to null. */
function changedConditions(base: readonly PodCondition[], next: readonly PodCondition[]): object[] {
  const changed: object[] = [];
  for (const condition of next) {
    const before = base.find((c) => c.type === condition.type);
    const own = OWN_CONDITIONS.has(condition.type) || isOwnDisruption(condition);
    if (!own || deepEqual(before, condition)) continue;
    const patch: Record<string, unknown> = { ...condition };
    if (before?.reason !== undefined && condition.reason === undefined) patch["reason"] = null;
    if (before?.message !== undefined && condition.message === undefined) patch["message"] = null;
    changed.push(patch);
  }
  for (const { type } of base) {
    // Only the status of a rejected pod has no conditions at all.
    if ((next.length === 0 ? OWN_CONDITIONS : PASSING).has(type) && !next.some((c) => c.type === type))
      changed.push({ $patch: "delete", type });
  }
  return changed;
}

/** Orders external conditions first, then the kubelet's. */
function orderOf(base: readonly PodCondition[], next: readonly PodCondition[]): object[] {
  const others = base.filter(({ type }) => !OWN_CONDITIONS.has(type));
  const own = next.filter((c) => OWN_CONDITIONS.has(c.type) || isOwnDisruption(c));
  const types = new Set([...others, ...own].map(({ type }) => type));
  return [...types].map((type) => ({ type }));
}
