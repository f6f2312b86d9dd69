/** Validation of label selectors and taints (`pkg/apis/core/validation/validation.go`). */
import { duplicate, forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { LabelSelector, Taint } from "../types";
import { isLabelValue, isQualifiedName } from "./names";
import { validateLabels } from "./object-meta";

export const EFFECTS: readonly string[] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

/** Validates a label value, joining all messages into one error. */
export function validateJoined(value: string, field: string, errors: FieldError[]): void {
  const messages = isLabelValue(value);
  if (messages.length > 0) errors.push(invalid(field, value, messages.join(";")));
}

/** Taints must have valid keys and values, and be unique by key and effect. */
export function validateTaints(taints: readonly Taint[], field: string, errors: FieldError[]): void {
  const seen = new Set<string>();
  for (const [i, taint] of taints.entries()) {
    const at = `${field}[${i}]`;
    for (const text of isQualifiedName(taint.key ?? "")) errors.push(invalid(`${at}.key`, taint.key, text));
    validateJoined(taint.value ?? "", `${at}.value`, errors);
    if (!taint.effect) errors.push(required(`${at}.effect`));
    else if (!EFFECTS.includes(taint.effect))
      errors.push(notSupported(`${at}.effect`, taint.effect, EFFECTS));
    const identity = `${taint.key}:${taint.effect}`;
    if (seen.has(identity)) {
      const error = duplicate(at, taint);
      const text = `${error.message}: taints must be unique by key and effect pair`;
      errors.push({ ...error, message: text });
    }
    seen.add(identity);
  }
}

export function validateLabelSelector(selector: LabelSelector, field: string, errors: FieldError[]): void {
  if (selector.matchLabels !== undefined)
    validateLabels(selector.matchLabels, `${field}.matchLabels`, errors);
  for (const [i, expression] of (selector.matchExpressions ?? []).entries()) {
    const at = `${field}.matchExpressions[${i}]`;
    validateExpression(expression, at, errors);
    for (const [j, value] of (expression.values ?? []).entries()) {
      for (const text of isLabelValue(value)) errors.push(invalid(`${at}.values[${j}]`, value, text));
    }
  }
}

/** Validates a requirement's key, operator and values. `compares` allows `Gt` and `Lt`, for node selectors. */
export function validateExpression(
  { key, operator, values }: { key?: string; operator?: string; values?: readonly string[] },
  at: string,
  errors: FieldError[],
  compares = false,
): void {
  const count = values?.length ?? 0;
  if (operator === "In" || operator === "NotIn") {
    if (count === 0)
      errors.push(required(`${at}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
  } else if (operator === "Exists" || operator === "DoesNotExist") {
    const text = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
    if (count > 0) errors.push(forbiddenField(`${at}.values`, text));
  } else if (compares && (operator === "Gt" || operator === "Lt")) {
    const text = "must be specified single value when `operator` is 'Lt' or 'Gt'";
    if (count !== 1) errors.push(required(`${at}.values`, text));
  } else {
    errors.push(invalid(`${at}.operator`, operator, "not a valid selector operator"));
  }
  for (const text of isQualifiedName(key ?? "")) errors.push(invalid(`${at}.key`, key, text));
}
