import { forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { HorizontalPodAutoscaler, HpaScalingRules } from "../types";
import { validateMetric } from "./autoscaler-metrics";
import { validateObjectReference } from "../validation/object-reference";
import { validateNonNegative, validateQuantity } from "../validation/resources";

const POLICY_TYPES: readonly string[] = ["Percent", "Pods"];
const SELECT_POLICIES: readonly string[] = ["Disabled", "Max", "Min"];
/** `autoscaling.MaxPeriodSeconds`, `MaxStabilizationWindowSeconds`. */
const MAX_PERIOD = 1800;
const MAX_WINDOW = 3600;

type Spec = HorizontalPodAutoscaler["spec"];
type Target = Spec["scaleTargetRef"];

/** `pkg/apis/autoscaling/v2/defaults.go`. */
function defaults(hpa: HorizontalPodAutoscaler): HorizontalPodAutoscaler {
  const { spec } = hpa;
  const changes: Partial<Spec> = {};
  if (spec.minReplicas === undefined) changes.minReplicas = 1;
  if (spec.metrics === undefined || spec.metrics.length === 0) {
    const target = { type: "Utilization", averageUtilization: 80 };
    changes.metrics = [{ type: "Resource", resource: { name: "cpu", target } }];
  }
  if (spec.behavior !== undefined) {
    const { scaleUp, scaleDown } = spec.behavior;
    changes.behavior = {
      scaleUp: rules(scaleUp, 0, [
        { type: "Pods", value: 4, periodSeconds: 15 },
        { type: "Percent", value: 100, periodSeconds: 15 },
      ]),
      // If unset, the scale-down stabilization window comes from the controller.
      scaleDown: rules(scaleDown, undefined, [{ type: "Percent", value: 100, periodSeconds: 15 }]),
    };
  }
  if (Object.keys(changes).length === 0) return hpa;
  return { ...hpa, spec: { ...spec, ...changes } };
}

function rules(
  scalingRules: HpaScalingRules | undefined,
  window: number | undefined,
  policies: NonNullable<HpaScalingRules["policies"]>,
): HpaScalingRules {
  const made: HpaScalingRules = { selectPolicy: "Max", policies, ...scalingRules };
  if (window !== undefined && made.stabilizationWindowSeconds === undefined)
    made.stabilizationWindowSeconds = window;
  if (made.policies === undefined) made.policies = policies;
  return made;
}

function validate({ spec }: HorizontalPodAutoscaler, before?: Target): FieldError[] {
  const errors: FieldError[] = [];
  const { minReplicas, maxReplicas, scaleTargetRef } = spec;
  if (minReplicas !== undefined && minReplicas < 1) {
    errors.push(invalid("spec.minReplicas", minReplicas, "must be greater than or equal to 1"));
  }
  if (!((maxReplicas ?? 0) >= 1))
    errors.push(invalid("spec.maxReplicas", maxReplicas ?? 0, "must be greater than 0"));
  if (minReplicas !== undefined && (maxReplicas ?? 0) < minReplicas) {
    errors.push(
      invalid("spec.maxReplicas", maxReplicas ?? 0, "must be greater than or equal to `minReplicas`"),
    );
  }
  validateObjectReference(scaleTargetRef, "spec.scaleTargetRef", errors);
  validateGroup(scaleTargetRef, before, errors);
  for (const [i, metric] of (spec.metrics ?? []).entries())
    validateMetric(metric, `spec.metrics[${i}]`, errors);
  if (
    minReplicas === 0 &&
    !(spec.metrics ?? []).some(({ type }) => type === "Object" || type === "External")
  ) {
    const text = "must specify at least one Object or External metric to support scaling to zero replicas";
    errors.push(forbiddenField("spec.metrics", text));
  }
  for (const key of ["scaleUp", "scaleDown"] as const) {
    const scalingRules = spec.behavior?.[key];
    if (scalingRules !== undefined) validateRules(scalingRules, `spec.behavior.${key}`, errors);
  }
  return errors;
}

/**
 * The scale target must have an API group, unless it is a ReplicationController, or its kind and version are unchanged
 * (`pkg/registry/autoscaling/horizontalpodautoscaler/strategy.go`).
 */
function validateGroup(target: Target | undefined, before: Target | undefined, errors: FieldError[]): void {
  const { apiVersion = "", kind } = target ?? {};
  if (before !== undefined && kind === before.kind && apiVersion === (before.apiVersion ?? "")) return;
  const slashes = apiVersion.split("/").length - 1;
  const hasGroup = slashes === 1 && !apiVersion.startsWith("/");
  if (hasGroup || (slashes <= 1 && kind === "ReplicationController")) return;
  const text =
    slashes > 1 ? `unexpected GroupVersion string: ${apiVersion}` : "apiVersion must specify API group";
  errors.push(invalid("spec.scaleTargetRef.apiVersion", apiVersion, text));
}

/** `tolerance` is missing from `kubernetes-types`. */
function validateRules(
  scalingRules: HpaScalingRules & { readonly tolerance?: string },
  field: string,
  errors: FieldError[],
): void {
  const { stabilizationWindowSeconds: window, selectPolicy, policies = [], tolerance } = scalingRules;
  if (window !== undefined && window < 0) {
    errors.push(
      invalid(`${field}.stabilizationWindowSeconds`, window, "must be greater than or equal to zero"),
    );
  }
  if (window !== undefined && window > MAX_WINDOW) {
    const text = `must be less than or equal to ${MAX_WINDOW}`;
    errors.push(invalid(`${field}.stabilizationWindowSeconds`, window, text));
  }
  if (selectPolicy !== undefined && !SELECT_POLICIES.includes(selectPolicy)) {
    errors.push(notSupported(`${field}.selectPolicy`, selectPolicy, SELECT_POLICIES));
  }
  if (policies.length === 0) errors.push(required(`${field}.policies`, "must specify at least one Policy"));
  for (const [i, policy] of policies.entries()) {
    const at = `${field}.policies[${i}]`;
    if (!POLICY_TYPES.includes(policy.type))
      errors.push(notSupported(`${at}.type`, policy.type, POLICY_TYPES));
    for (const key of ["value", "periodSeconds"] as const) {
      const value = policy[key] ?? 0;
      if (value <= 0) errors.push(invalid(`${at}.${key}`, value, "must be greater than zero"));
      if (key !== "periodSeconds" || value <= MAX_PERIOD) continue;
      errors.push(invalid(`${at}.${key}`, value, `must be less than or equal to ${MAX_PERIOD}`));
    }
  }
  if (tolerance !== undefined) validateQuantity(tolerance, `${field}.tolerance`, errors);
}

export const autoscaler: LazyRules["autoscaler"] = {
  defaults,
  validate: (hpa) => validate(hpa),
  validateUpdate: (next, prev) => validate(next, prev.spec.scaleTargetRef),
  validateStatusUpdate({ status }) {
    const errors: FieldError[] = [];
    for (const key of ["currentReplicas", "desiredReplicas"] as const) {
      validateNonNegative(status[key], `status.${key}`, errors);
    }
    return errors;
  },
};
