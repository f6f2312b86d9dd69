/** Validation of selectors, taints and tolerations (`pkg/apis/core/validation/validation.go`). */
import { duplicate, forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { Affinity, LabelSelector, NodeSelectorTerm, Taint, Toleration } from "../types";
import { isDns1123Subdomain, isLabelValue, isQualifiedName } from "./names";
import { validateLabels } from "./object-meta";

const EFFECTS: readonly string[] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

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
      // Known, but behind a gate that is closed.
      const compares = operator === "Lt" || operator === "Gt";
      const supported = ["Equal", "Exists", ...(compares ? ["Lt", "Gt"] : [])];
      errors.push(notSupported(`${field}.operator`, operator, supported));
    }
  }
  if (effect && !EFFECTS.includes(effect)) errors.push(notSupported(`${field}.effect`, effect, EFFECTS));
}

/** All that is wrong with a value, in one error. */
function validateJoined(value: string, field: string, errors: FieldError[]): void {
  const complaints = isLabelValue(value);
  if (complaints.length > 0) errors.push(invalid(field, value, complaints.join(";")));
}

/** Taints of a node: valid keys and values, one a key and effect. */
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

/** The operator of an expression goes with its values, and its key is one; `compares`: nodes know `Gt` and `Lt`. */
function validateExpression(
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

type Required = NonNullable<
  NonNullable<Affinity["nodeAffinity"]>["requiredDuringSchedulingIgnoredDuringExecution"]
>;

/** Nodes of which one has to be chosen. */
export function validateNodeSelector(selector: Required, of: string, errors: FieldError[]): void {
  const field = `${of}.nodeSelectorTerms`;
  const terms = selector.nodeSelectorTerms ?? [];
  if (terms.length === 0) errors.push(required(field, "must have at least one node selector term"));
  for (const [i, term] of terms.entries()) validateNodeTerm(term, `${field}[${i}]`, errors);
}

/** @param anyValue values are not checked: a preference for what no node has does no harm */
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
