/** Validation of PodDisruptionBudgets (`pkg/apis/policy/validation/validation.go`). */
import { invalid, notSupported } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import { validateNonNegative } from "../validation/resources";
import { validateLabelSelector } from "../validation/scheduling";
import { validateMax100Percent, validateIntOrPercent } from "../validation/workload";
import { validateConditions } from "./conditions";

const UNHEALTHY_POLICIES: readonly string[] = ["AlwaysAllow", "IfHealthyBudget"];
const COUNTS = ["disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods"] as const;

export const disruptionBudget: LazyRules["disruptionBudget"] = {
  validate({ spec }) {
    const errors: FieldError[] = [];
    if (spec.minAvailable !== undefined && spec.maxUnavailable !== undefined) {
      errors.push(invalid("spec", spec, "minAvailable and maxUnavailable cannot be both set"));
    }
    for (const key of ["minAvailable", "maxUnavailable"] as const) {
      const value = spec[key];
      if (value === undefined) continue;
      validateIntOrPercent(value, `spec.${key}`, errors);
      validateMax100Percent(value, `spec.${key}`, errors);
    }
    if (spec.selector !== undefined) validateLabelSelector(spec.selector, "spec.selector", errors);
    const policy = spec.unhealthyPodEvictionPolicy;
    if (policy !== undefined && !UNHEALTHY_POLICIES.includes(policy)) {
      errors.push(notSupported("spec.unhealthyPodEvictionPolicy", policy, UNHEALTHY_POLICIES));
    }
    return errors;
  },
  validateStatusUpdate({ status }) {
    const errors = validateConditions(status.conditions, "status.conditions");
    for (const key of COUNTS) validateNonNegative(status[key], `status.${key}`, errors);
    return errors;
  },
};
