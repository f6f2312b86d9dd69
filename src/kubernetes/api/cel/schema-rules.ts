/** The rules of custom kinds, `x-kubernetes-validations` (apiextensions-apiserver `pkg/apiserver/schema/cel`). */
import { compareText } from "../../../shared/text/compare";
import { isRecord, listIn, recordsIn, textIn } from "../../../shared/data/record";
import { additionalOf, propertyOf, type Schema } from "../custom/schema";
import { invalid, type FieldError } from "../field-error";
import { celValue } from "./cel";
import { Optional } from "./values";

const REASONS = [
  "FieldValueInvalid",
  "FieldValueForbidden",
  "FieldValueRequired",
  "FieldValueDuplicate",
] as const;

export function ruleErrors(object: unknown, old: unknown, schema: Schema): FieldError[] {
  const errors: FieldError[] = [];
  check(object, old, schema, "", errors);
  return errors;
}

function check(value: unknown, old: unknown, schema: Schema, path: string, errors: FieldError[]): void {
  for (const rule of recordsIn(schema["x-kubernetes-validations"]))
    checkRule(value, old, schema, rule, path, errors);
  const { items, "x-kubernetes-list-map-keys": keys = [] } = schema;
  if (Array.isArray(value) && items !== undefined) {
    const before = listIn(old);
    for (const [i, item] of value.entries()) {
      // Only items with map keys can be correlated with their old values.
      const same = before.find(
        (one) =>
          keys.length > 0 && isRecord(one) && isRecord(item) && keys.every((key) => one[key] === item[key]),
      );
      check(item, same, items, `${path}[${i}]`, errors);
    }
  }
  if (!isRecord(value)) return;
  const additional = additionalOf(schema);
  for (const [key, member] of Object.entries(value).toSorted(([a], [b]) => compareText(a, b))) {
    const known = propertyOf(schema, key) ?? additional;
    const before = isRecord(old) ? old[key] : undefined;
    if (known !== undefined) check(member, before, known, path === "" ? key : `${path}.${key}`, errors);
  }
}

function checkRule(
  self: unknown,
  oldSelf: unknown,
  { type = "" }: Schema,
  rule: Readonly<Record<string, unknown>>,
  path: string,
  errors: FieldError[],
): void {
  const text = textIn(rule, "rule").trim();
  // Transition rules (those that use oldSelf) apply only when an old value exists.
  const optional = rule["optionalOldSelf"] === true;
  if (oldSelf === undefined && !optional && /\boldSelf\b/.test(text)) return;
  const before = optional ? new Optional(oldSelf) : oldSelf;
  const scope = (name: string): unknown => (name === "self" ? self : name === "oldSelf" ? before : undefined);
  const result = celValue(text, scope);
  if (result.ok && result.value === true) return;
  const field = typeof rule["fieldPath"] === "string" ? path + rule["fieldPath"] : path;
  const reason = REASONS.find((one) => one === rule["reason"]) ?? "FieldValueInvalid";
  const error = invalid(
    field === "" ? "<nil>" : field.replace(/^\./, ""),
    type,
    result.ok ? messageOf(rule, text, scope) : `rule: ${text}: ${result.error}`,
  );
  errors.push({ ...error, type: reason });
}

function messageOf(
  { message, messageExpression }: Readonly<Record<string, unknown>>,
  rule: string,
  scope: (name: string) => unknown,
): string {
  const made = typeof messageExpression === "string" ? celValue(messageExpression, scope) : undefined;
  if (made?.ok === true && typeof made.value === "string" && made.value.trim() !== "") return made.value;
  return typeof message === "string" && message !== "" ? message : `failed rule: ${rule}`;
}
