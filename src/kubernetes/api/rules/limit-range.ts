import { duplicate, forbiddenField, invalid, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import { compareQuantities, milliValue, parseQuantity, quantityProblem } from "../notation/quantity";
import type { LimitRange, LimitRangeItem } from "../types";
import { isQualifiedName } from "../validation/names";
import { validateLimitResource } from "../validation/quota-names";
import { validateQuantity } from "../validation/resources";

const TYPES = new Set(["Container", "PersistentVolumeClaim", "Pod"]);
const BOUNDS = ["max", "min", "default", "defaultRequest", "maxLimitRequestRatio"] as const;

/** The required ordering between a resource's bounds. */
const ORDER = [
  ["min", "max", "min value %s is greater than max value %s"],
  ["defaultRequest", "max", "default request value %s is greater than max value %s"],
  ["default", "max", "default value %s is greater than max value %s"],
  ["defaultRequest", "default", "default request value %s is greater than default limit value %s"],
] as const;

type Quantities = Readonly<Record<string, string>>;

function listOf(item: LimitRangeItem, name: (typeof BOUNDS)[number]): Quantities {
  return (item[name] ?? {}) as Quantities;
}

function formatMessage(pattern: string, ...values: readonly string[]): string {
  let text = pattern;
  for (const value of values) text = text.replace("%s", value);
  return text;
}

function validateItem(item: LimitRangeItem, at: string, errors: FieldError[]): void {
  const before = errors.length;
  for (const bound of BOUNDS) {
    if (item.type === "Pod" && bound.startsWith("default")) continue;
    for (const [name, text] of Object.entries(listOf(item, bound))) {
      validateLimitResource(name, item.type, `${at}.${bound}[${name}]`, errors);
      validateQuantity(text, `${at}.${bound}[${name}]`, errors);
    }
  }
  if (item.type === "Pod") {
    for (const bound of ["default", "defaultRequest"] as const) {
      if (Object.keys(listOf(item, bound)).length > 0) {
        errors.push(forbiddenField(`${at}.${bound}`, "may not be specified when `type` is 'Pod'"));
      }
    }
  }
  if (item.type === "PersistentVolumeClaim") {
    const bounded = listOf(item, "min")["storage"] ?? listOf(item, "max")["storage"];
    if (bounded === undefined) {
      errors.push(
        required(
          `${at}.limits`,
          "either minimum or maximum storage value is required, but neither was provided",
        ),
      );
    }
  }
  if (errors.length > before) return;
  validateOrder(item, at, errors);
}

function validateOrder(item: LimitRangeItem, at: string, errors: FieldError[]): void {
  for (const [low, high, pattern] of ORDER) {
    const highs = listOf(item, high);
    for (const [name, text] of Object.entries(listOf(item, low))) {
      const bound = highs[name];
      if (bound === undefined || compareQuantities(text, bound) <= 0) continue;
      errors.push(invalid(`${at}.${low}[${name}]`, text, formatMessage(pattern, text, bound)));
    }
    if (low !== "min") continue;
    for (const other of ["defaultRequest", "default"] as const) {
      for (const [name, text] of Object.entries(listOf(item, "min"))) {
        const otherValue = listOf(item, other)[name];
        if (otherValue === undefined || compareQuantities(text, otherValue) <= 0) continue;
        const what = other === "default" ? "default value" : "default request value";
        errors.push(
          invalid(`${at}.${other}[${name}]`, text, `min value ${text} is greater than ${what} ${otherValue}`),
        );
      }
    }
  }
  for (const [name, ratio] of Object.entries(listOf(item, "maxLimitRequestRatio"))) {
    if (quantityProblem(ratio) === undefined && parseQuantity(ratio).nano < 1_000_000_000n) {
      const field = `${at}.maxLimitRequestRatio[${name}]`;
      errors.push(invalid(field, ratio, `ratio ${ratio} is less than 1`));
    }
    const [max, min] = [listOf(item, "max")[name], listOf(item, "min")[name]];
    if (max === undefined || min === undefined) continue;
    const limit = milliValue(max) / milliValue(min);
    if (milliValue(ratio) / 1000 <= limit) continue;
    const text = `ratio ${ratio} is greater than max/min = ${limit.toFixed(6)}`;
    errors.push(invalid(`${at}.maxLimitRequestRatio[${name}]`, ratio, text));
  }
  for (const [name, limit] of Object.entries(listOf(item, "default"))) {
    const request = listOf(item, "defaultRequest")[name];
    const isShared =
      (!name.includes("/") || name.includes("kubernetes.io/")) && !name.startsWith("hugepages-");
    if (isShared || request === undefined || compareQuantities(limit, request) === 0) continue;
    const text = `default value ${limit} must equal to defaultRequest value ${request} in ${name}`;
    errors.push(invalid(`${at}.defaultRequest[${name}]`, request, text));
  }
}

function validate({ spec }: LimitRange): FieldError[] {
  const errors: FieldError[] = [];
  const seen = new Set<string>();
  for (const [i, item] of (spec.limits ?? []).entries()) {
    const at = `spec.limits[${i}]`;
    const messages = [...isQualifiedName(item.type ?? "")];
    if (messages.length === 0 && !item.type.includes("/") && !TYPES.has(item.type)) {
      messages.push("must be a standard limit type or fully qualified");
    }
    for (const text of messages) errors.push(invalid(`${at}.type`, item.type ?? "", text));
    if (seen.has(item.type)) errors.push(duplicate(`${at}.type`, item.type));
    seen.add(item.type);
    validateItem(item, at, errors);
  }
  return errors;
}

/** The default limit falls back to max, and the default request to that limit (`SetDefaults_LimitRangeItem`). */
function defaultItem(item: LimitRangeItem): LimitRangeItem {
  if (item.type !== "Container") return item;
  const limits: Record<string, string> = { ...listOf(item, "default") };
  for (const [name, text] of Object.entries(listOf(item, "max"))) limits[name] ??= text;
  const requests: Record<string, string> = { ...listOf(item, "defaultRequest") };
  for (const [name, text] of Object.entries(limits)) requests[name] ??= text;
  for (const [name, text] of Object.entries(listOf(item, "min"))) requests[name] ??= text;
  const made: LimitRangeItem = { ...item };
  if (Object.keys(limits).length > 0) made.default = limits;
  if (Object.keys(requests).length > 0) made.defaultRequest = requests;
  return made;
}

export const limitRange: LazyRules["limitRange"] = {
  defaults(range) {
    const limits = (range.spec.limits ?? []).map(defaultItem);
    return { ...range, spec: { ...range.spec, limits } };
  },
  validate,
};
