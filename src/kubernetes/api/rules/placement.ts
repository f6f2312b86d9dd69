/** Validation of tolerations and node selectors (`pkg/apis/core/validation/validation.go`). */
import { invalid, notSupported, required, type FieldError } from "../field-error";
import type { Affinity, NodeSelectorTerm, Toleration } from "../types";
import { isDns1123Subdomain, isLabelValue, isQualifiedName } from "../validation/names";
import { EFFECTS, validateExpression, validateJoined } from "../validation/scheduling";

export function validateTolerations(list: readonly Toleration[], field: string, errors: FieldError[]): void {
  for (const [i, toleration] of list.entries()) validateToleration(toleration, `${field}[${i}]`, errors);
}

function validateToleration(toleration: Toleration, field: string, errors: FieldError[]): void {
  const { key, operator, value, effect, tolerationSeconds } = toleration;
  if (key) for (const text of isQualifiedName(key)) errors.push(invalid(`${field}.key`, key, text));
  if (!key && operator !== "Exists") {
    const text = 'operator must be Exists when `key` is empty, which means "match all values and all keys"';
    errors.push(invalid(`${field}.operator`, operator ?? "", text));
  }
  if (tolerationSeconds !== undefined && effect !== "NoExecute") {
    const text = "effect must be 'NoExecute' when `tolerationSeconds` is set";
    errors.push(invalid(`${field}.effect`, effect ?? "", text));
  }
  switch (operator) {
    case "Equal":
    case "":
    case undefined:
      validateJoined(value ?? "", `${field}.operator`, errors);
      break;
    case "Exists":
      if (value) {
        const text = "value must be empty when `operator` is 'Exists'";
        errors.push(invalid(`${field}.operator`, value, text));
      }
      break;
    default: {
      // Lt and Gt are behind a disabled feature gate.
      const compares = operator === "Lt" || operator === "Gt";
      const supported = ["Equal", "Exists", ...(compares ? ["Lt", "Gt"] : [])];
      errors.push(notSupported(`${field}.operator`, operator, supported));
    }
  }
  if (effect && !EFFECTS.includes(effect)) errors.push(notSupported(`${field}.effect`, effect, EFFECTS));
}

type Required = NonNullable<
  NonNullable<Affinity["nodeAffinity"]>["requiredDuringSchedulingIgnoredDuringExecution"]
>;

/** Validates a required node selector. */
export function validateNodeSelector(selector: Required, of: string, errors: FieldError[]): void {
  const field = `${of}.nodeSelectorTerms`;
  const terms = selector.nodeSelectorTerms ?? [];
  if (terms.length === 0) errors.push(required(field, "must have at least one node selector term"));
  for (const [i, term] of terms.entries()) validateNodeTerm(term, `${field}[${i}]`, errors);
}

/** @param anyValue skip value validation, because an unmatchable preference is harmless */
export function validateNodeTerm(
  term: NodeSelectorTerm,
  field: string,
  errors: FieldError[],
  anyValue = false,
): void {
  for (const [i, expression] of (term.matchExpressions ?? []).entries()) {
    const at = `${field}.matchExpressions[${i}]`;
    validateExpression(expression, at, errors, true);
    for (const [j, value] of anyValue ? [] : (expression.values ?? []).entries()) {
      for (const text of isLabelValue(value)) errors.push(invalid(`${at}.values[${j}]`, value, text));
    }
  }
  for (const [i, { key, operator, values }] of (term.matchFields ?? []).entries()) {
    const at = `${field}.matchFields[${i}]`;
    if (operator !== "In" && operator !== "NotIn") {
      errors.push(invalid(`${at}.operator`, operator, "not a valid selector operator"));
    } else if (values?.length !== 1) {
      const text = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector";
      errors.push(required(`${at}.values`, text));
    }
    if (key !== "metadata.name") errors.push(invalid(`${at}.key`, key, "not a valid field selector key"));
    else {
      for (const [j, value] of (values ?? []).entries()) {
        for (const text of isDns1123Subdomain(value, false))
          errors.push(invalid(`${at}.values[${j}]`, value, text));
      }
    }
  }
}
