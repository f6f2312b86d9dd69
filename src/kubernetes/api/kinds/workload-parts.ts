/** Helpers shared by the workload definitions, other than validation. */
import type { FieldError } from "../field-error";
import type { ScaleAccess } from "../resource";
import type { Selector } from "../requests/selector";
import type { ApiObject } from "../types";
import { immutable } from "../validation/object-meta";

/**
 * Memoized defaulting for kinds with large specs; `fill` completes a copy of the spec. A defaulted spec maps to
 * itself, so an unchanged spec can be detected by identity.
 */
export function specDefaults<T extends ApiObject & { spec: object }>(
  fill: (spec: T["spec"]) => void,
): (obj: T) => T {
  const known = new WeakMap<T["spec"], T["spec"]>();
  return (obj) => {
    let spec = known.get(obj.spec);
    if (spec === undefined) {
      spec = Object.assign({}, obj.spec) as T["spec"];
      fill(spec);
      known.set(obj.spec, spec);
      known.set(spec, spec);
    }
    return spec === obj.spec ? obj : { ...obj, spec };
  };
}

/** Scale accessors for a kind with `spec.replicas` and `status.replicas`. */
export function replicaScale<
  T extends ApiObject & { spec: { replicas?: number }; status: { replicas?: number } },
>(selectorOf: (obj: T) => Selector): ScaleAccess<T> {
  return {
    specReplicas: (obj) => obj.spec.replicas ?? 0,
    statusReplicas: (obj) => obj.status.replicas ?? 0,
    selector: (obj) => selectorOf(obj).toString(),
    withReplicas: (obj, replicas) => ({ ...obj, spec: { ...obj.spec, replicas } }),
  };
}

/** Builds an update validator that also makes the selector immutable. */
export function keepsSelector<T extends ApiObject & { spec: { selector?: unknown } }>(
  validate: (obj: T) => FieldError[],
): (next: T, prev: T) => FieldError[] {
  return (next, prev) => {
    if (next.spec === prev.spec) return [];
    const errors = validate(next);
    immutable(next.spec.selector, prev.spec.selector, "spec.selector", errors);
    return errors;
  };
}
