/** Status conditions of a CustomResourceDefinition. */
import { findCondition } from "../../api/objects/meta";
import { formatTime } from "../../../shared/time/time";
import type { CustomResourceDefinition } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";

export type Condition = NonNullable<CustomResourceDefinition["status"]["conditions"]>[number];

/** Sets a condition, updating its transition time only if its status changed. */
export function withCondition(
  conditions: readonly Condition[] | undefined,
  next: Condition,
  now: Micros,
): Condition[] {
  const before = findCondition(conditions, next.type);
  const since = before?.status === next.status ? before.lastTransitionTime : undefined;
  const made = { ...next, lastTransitionTime: since ?? formatTime(now) };
  if (before === undefined) return [...(conditions ?? []), made];
  return (conditions ?? []).map((condition) => (condition.type === next.type ? made : condition));
}

/** Sets the Terminating condition. */
export function withTermination(
  crd: CustomResourceDefinition,
  verdict: Omit<Condition, "type">,
  now: Micros,
): CustomResourceDefinition {
  const conditions = withCondition(crd.status.conditions, { type: "Terminating", ...verdict }, now);
  return { ...crd, status: { ...crd.status, conditions } } as CustomResourceDefinition;
}
