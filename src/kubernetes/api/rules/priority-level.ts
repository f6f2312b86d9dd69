/** Validation of PriorityLevelConfigurations (`pkg/apis/flowcontrol/validation`). */
import { deepEqual } from "../../../shared/data/deep-equal";
import { forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { PriorityLevelConfiguration } from "../types";
import { validateConditionTypes, validateQueuing } from "./flow";
import { MANDATORY_PRIORITY_LEVELS } from "../kinds/flow-defaults";

type Spec = PriorityLevelConfiguration["spec"];

function validatePercent(value: number | undefined, field: string, errors: FieldError[]): void {
  if (value === undefined || (value >= 0 && value <= 100)) return;
  errors.push(invalid(field, value, "must be between 0 and 100, inclusive"));
}

function validateShares(value: number | undefined, field: string, errors: FieldError[]): void {
  if (value !== undefined && value < 0) errors.push(invalid(field, value, "must be a non-negative integer"));
}

function validateLimited(limited: NonNullable<Spec["limited"]>, errors: FieldError[]): void {
  const at = "spec.limited";
  validateShares(limited.nominalConcurrencyShares, `${at}.nominalConcurrencyShares`, errors);
  const { type = "", queuing } = limited.limitResponse ?? {};
  const queuingAt = `${at}.limitResponse.queuing`;
  if (type === "Queue") {
    if (queuing !== undefined) validateQueuing(queuing, queuingAt, errors);
    else errors.push(required(queuingAt, "must not be empty if limited.limitResponse.type is Limited"));
  } else if (type !== "Reject") {
    errors.push(notSupported(`${at}.limitResponse.type`, type, ["Queue", "Reject"]));
  } else if (queuing !== undefined) {
    errors.push(forbiddenField(queuingAt, "must be nil if limited.limitResponse.type is not Limited"));
  }
  validatePercent(limited.lendablePercent, `${at}.lendablePercent`, errors);
  const borrowing = limited.borrowingLimitPercent;
  if (borrowing !== undefined && borrowing < 0) {
    const text = "if specified, must be a non-negative integer";
    errors.push(invalid(`${at}.borrowingLimitPercent`, borrowing, text));
  }
}

function validateType(name: string, spec: Spec, errors: FieldError[]): void {
  const { type, limited, exempt } = spec;
  if ((name === "exempt") !== (type === "Exempt")) {
    errors.push(invalid("spec.type", type, "type must be 'Exempt' if and only if name is 'exempt'"));
  }
  if (type === "Exempt") {
    if (limited !== undefined)
      errors.push(forbiddenField("spec.limited", "must be nil if the type is not Limited"));
    validateShares(exempt?.nominalConcurrencyShares, "spec.exempt.nominalConcurrencyShares", errors);
    validatePercent(exempt?.lendablePercent, "spec.exempt.lendablePercent", errors);
  } else if (type === "Limited") {
    if (exempt !== undefined)
      errors.push(forbiddenField("spec.exempt", "must be nil if the type is Limited"));
    if (limited !== undefined) validateLimited(limited, errors);
    else errors.push(required("spec.limited", "must not be empty when type is Limited"));
  } else errors.push(notSupported("spec.type", type, ["Exempt", "Limited"]));
}

function validate({ metadata: { name }, spec }: PriorityLevelConfiguration): FieldError[] {
  const errors: FieldError[] = [];
  validateType(name, spec, errors);
  const fixed = MANDATORY_PRIORITY_LEVELS.find((level) => level.name === name);
  if (fixed === undefined) return errors;
  if (name === "exempt") {
    // Administrators may change how many of its shares the exempt level lends.
    if (!deepEqual({ ...fixed.spec, exempt: spec.exempt }, spec)) {
      const text = "spec of 'exempt' except the 'spec.exempt' field must equal the fixed value";
      errors.push(invalid("spec", spec, text));
    }
  } else if (!deepEqual(fixed.spec, spec)) {
    errors.push(invalid("spec", spec, `spec of '${name}' must equal the fixed value`));
  }
  return errors;
}

export const priorityLevel = {
  validate,
  validateStatusUpdate: ({ status }: PriorityLevelConfiguration): FieldError[] =>
    validateConditionTypes(status.conditions),
};
