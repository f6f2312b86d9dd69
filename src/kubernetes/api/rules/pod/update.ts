/** Validation of pod updates: nearly all of the spec is immutable. */
import { deepEqual } from "../../../../shared/data/deep-equal";
import { forbiddenField, invalid } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Container, NodeSelectorTerm, PodSpec, Toleration } from "../../types";
import { formatUpdateDiff } from "../update-diff";
import { goValue, NODE_SELECTOR_TERM } from "../../go-value";

const UPDATE_FORBIDDEN =
  "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`," +
  "`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations)," +
  "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)";

const MAX_INT32 = 2_147_483_647;

export function validateSpecUpdate(next: PodSpec, prev: PodSpec, errors: FieldError[]): void {
  for (const key of ["containers", "initContainers"] as const) {
    if ((next[key]?.length ?? 0) === (prev[key]?.length ?? 0)) continue;
    errors.push(forbiddenField(`spec.${key}`, "pod updates may not add or remove containers"));
    return;
  }
  if (!validateDeadlineUpdate(next.activeDeadlineSeconds, prev.activeDeadlineSeconds, errors)) return;
  validateTolerationsUpdate(next.tolerations ?? [], prev.tolerations ?? [], errors);
  const gates = new Set((prev.schedulingGates ?? []).map((gate) => gate.name));
  for (const [i, { name }] of (next.schedulingGates ?? []).entries()) {
    if (gates.has(name)) continue;
    const text = `only deletion is allowed, but found new scheduling gate '${name ?? ""}'`;
    errors.push(forbiddenField(`spec.schedulingGates[${i}].name`, text));
  }
  // A gated pod is not scheduled yet, so its placement may still be narrowed.
  if (gates.size > 0) validatePlacement(next, prev, errors);
  const [before, now] = [fixedPart(prev, prev), fixedPart(next, prev)];
  if (deepEqual(now, before)) return;
  errors.push(forbiddenField("spec", UPDATE_FORBIDDEN + formatUpdateDiff("Pod", before, now)));
}

function validatePlacement(next: PodSpec, prev: PodSpec, errors: FieldError[]): void {
  const { nodeSelector = {} } = next;
  if (Object.entries(prev.nodeSelector ?? {}).some(([key, value]) => nodeSelector[key] !== value)) {
    const text = "only additions to spec.nodeSelector are allowed (no mutations or deletions)";
    errors.push(invalid("spec.nodeSelector", nodeSelector, text));
  }
  const [now, before] = [termsOf(next), termsOf(prev)];
  if (before.length === 0 || deepEqual(now, before)) return;
  const field = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
  if (now.length !== before.length) {
    const text = "no additions/deletions to non-empty NodeSelectorTerms list are allowed";
    errors.push(invalid(field, now, text));
    return;
  }
  for (const [i, old] of before.entries()) {
    if (onlyAdds(now[i]!, old)) continue;
    errors.push(
      invalid(
        `${field}[${i}]`,
        goValue(now[i], NODE_SELECTOR_TERM),
        "only additions are allowed (no mutations or deletions)",
      ),
    );
  }
}

function termsOf({ affinity }: PodSpec): readonly NodeSelectorTerm[] {
  return affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
}

/** An empty term matches no node, and must stay empty. */
function onlyAdds(next: NodeSelectorTerm, prev: NodeSelectorTerm): boolean {
  const lists = ["matchExpressions", "matchFields"] as const;
  if (lists.every((list) => (prev[list] ?? []).length === 0)) {
    return lists.every((list) => (next[list] ?? []).length === 0);
  }
  return lists.every((list) => {
    const old = prev[list] ?? [];
    return deepEqual((next[list] ?? []).slice(0, old.length), old);
  });
}

/** Replaces the mutable fields with those of `prev`, so that the rest can be compared. */
function fixedPart(spec: PodSpec, prev: PodSpec): PodSpec {
  const made: PodSpec = { ...spec };
  delete made.activeDeadlineSeconds;
  delete made.tolerations;
  delete made.schedulingGates;
  if (prev.terminationGracePeriodSeconds !== undefined && prev.terminationGracePeriodSeconds < 0) {
    if (made.terminationGracePeriodSeconds === 1)
      made.terminationGracePeriodSeconds = prev.terminationGracePeriodSeconds;
  }
  made.containers = withoutImages(made.containers);
  if (made.initContainers !== undefined) made.initContainers = withoutImages(made.initContainers);
  if ((prev.schedulingGates ?? []).length > 0) {
    delete made.nodeSelector;
    const { nodeAffinity: _narrowed, ...affinity } = made.affinity ?? {};
    if (Object.keys(affinity).length > 0) made.affinity = affinity;
    else delete made.affinity;
  }
  return made;
}

function withoutImages(list: Container[]): Container[] {
  return list.map((container) => ({ ...container, image: "" }));
}

/** @returns whether validation should continue */
function validateDeadlineUpdate(
  next: number | undefined,
  prev: number | undefined,
  errors: FieldError[],
): boolean {
  const field = "spec.activeDeadlineSeconds";
  if (next === undefined) {
    if (prev === undefined) return true;
    errors.push(invalid(field, null, "must not update from a positive integer to nil value"));
    return true;
  }
  if (next < 0 || next > MAX_INT32) {
    errors.push(invalid(field, next, `must be between 0 and ${MAX_INT32}, inclusive`));
  } else if (prev !== undefined && next > prev) {
    errors.push(invalid(field, next, "must be less than or equal to previous value"));
  } else return true;
  return false;
}

/** Tolerations may be added. On existing ones, only tolerationSeconds may change. */
function validateTolerationsUpdate(
  next: readonly Toleration[],
  prev: readonly Toleration[],
  errors: FieldError[],
): void {
  if (next === prev) return;
  for (const old of prev) {
    const kept = next.some(
      (t) =>
        (t.key ?? "") === (old.key ?? "") &&
        (t.operator ?? "") === (old.operator ?? "") &&
        (t.value ?? "") === (old.value ?? "") &&
        (t.effect ?? "") === (old.effect ?? ""),
    );
    if (kept) continue;
    const text = "existing toleration can not be modified except its tolerationSeconds";
    errors.push(forbiddenField("spec.tolerations", text));
    return;
  }
}
