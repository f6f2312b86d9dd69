/**
 * Validation of autoscaler metrics: each has one source and a target
 * (`pkg/apis/autoscaling/validation/validation.go` validateMetricSpec).
 */
import { forbiddenField, invalid, notSupported, required, type FieldError } from "../field-error";
import { compareQuantities } from "../notation/quantity";
import type { HpaMetric, HpaMetricTarget } from "../types";
import { isDns1123Label, isPathSegment } from "../validation/names";
import { validateObjectReference } from "../validation/object-reference";
import { validateContainerResourceName } from "./resources";

const METRIC_TYPES: readonly string[] = ["ContainerResource", "External", "Object", "Pods", "Resource"];
const TARGET_TYPES: ReadonlySet<string> = new Set(["AverageValue", "Utilization", "Value"]);
const SOURCES = ["object", "external", "pods", "resource", "containerResource"] as const;

type SourceName = (typeof SOURCES)[number];

export function validateMetric(metric: HpaMetric, field: string, errors: FieldError[]): void {
  const type = metric.type ?? "";
  if (type === "") errors.push(required(`${field}.type`, "must specify a metric source type"));
  // Upstream reports this error twice.
  const typeErrors = METRIC_TYPES.includes(type) ? [] : [notSupported(`${field}.type`, type, METRIC_TYPES)];
  errors.push(...typeErrors);
  const present = SOURCES.filter((name) => metric[name] !== undefined);
  const [first] = present;
  if (first !== undefined) validateSource(metric, first, `${field}.${first}`, errors);
  const expected = (type.slice(0, 1).toLowerCase() + type.slice(1)) as SourceName;
  if (typeErrors.length > 0) errors.push(...typeErrors);
  else if (metric[expected] === undefined) {
    const text = "must populate information for the given metric source";
    errors.push(required(`${field}.${expected}`, text));
  }
  if (present.length === 1) return;
  for (const other of present) {
    if (other === expected) continue;
    errors.push(forbiddenField(`${field}.${other}`, "must populate the given metric source only"));
  }
}

function validateSource(metric: HpaMetric, name: SourceName, at: string, errors: FieldError[]): void {
  const source = metric[name];
  if (source === undefined) return;
  const { containerResource, object } = metric;
  if (name === "containerResource" || name === "resource") {
    if (!(source as { name?: string }).name)
      errors.push(required(`${at}.name`, "must specify a resource name"));
    if (name === "containerResource") validateContainer(containerResource, at, errors);
  } else {
    if (name === "object") validateObjectReference(object?.describedObject, `${at}.describedObject`, errors);
    validateIdentifier((source as { metric?: { name?: string } }).metric?.name, `${at}.metric.name`, errors);
  }
  validateTarget(source.target, `${at}.target`, errors);
  validateAmounts(name, source.target, `${at}.target`, errors);
}

function validateContainer(source: HpaMetric["containerResource"], at: string, errors: FieldError[]): void {
  const { name, container } = source ?? {};
  if (name) validateContainerResourceName(name, `${at}.name`, errors);
  if (!container) errors.push(required(`${at}.container`, "must specify a container"));
  else {
    for (const text of isDns1123Label(container, false)) {
      errors.push(invalid(`${at}.container`, container, text));
    }
  }
}

function validateIdentifier(name: string | undefined, at: string, errors: FieldError[]): void {
  if (!name) errors.push(required(at, "must specify a metric name"));
  else for (const text of isPathSegment(name, false)) errors.push(invalid(at, name, text));
}

function validateTarget(target: HpaMetricTarget | undefined, field: string, errors: FieldError[]): void {
  const { type = "", value, averageUtilization, averageValue } = target ?? ({} as Partial<HpaMetricTarget>);
  if (type === "") errors.push(required(`${field}.type`, "must specify a metric target type"));
  if (!TARGET_TYPES.has(type)) {
    errors.push(invalid(`${field}.type`, type, "must be either Utilization, Value, or AverageValue"));
  }
  for (const [key, amount] of Object.entries({ value, averageValue })) {
    if (amount !== undefined && !isPositive(amount)) {
      errors.push(invalid(`${field}.${key}`, amount, "must be positive"));
    }
  }
  if (averageUtilization !== undefined && averageUtilization < 1) {
    errors.push(invalid(`${field}.averageUtilization`, averageUtilization, "must be greater than 0"));
  }
}

/** Checks the target values that each source type requires. */
function validateAmounts(
  source: SourceName,
  target: HpaMetricTarget | undefined,
  at: string,
  errors: FieldError[],
): void {
  const { value, averageUtilization, averageValue } = target ?? ({} as Partial<HpaMetricTarget>);
  if (source === "pods") {
    if (averageValue !== undefined && isPositive(averageValue)) return;
    errors.push(required(`${at}.averageValue`, "must specify a positive target averageValue"));
  } else if (source === "object" || source === "external") {
    if (value === undefined && averageValue === undefined) {
      const text =
        source === "object"
          ? "must set either a target value or averageValue"
          : "must set either a target value for metric or a per-pod target";
      errors.push(required(`${at}.averageValue`, text));
    } else if (source === "external" && value !== undefined && averageValue !== undefined) {
      const text = "may not set both a target value for metric and a per-pod target";
      errors.push(forbiddenField(`${at}.value`, text));
    }
  } else if (averageUtilization === undefined && averageValue === undefined) {
    const text = "must set either a target raw value or a target utilization";
    errors.push(required(`${at}.averageUtilization`, text));
  } else if (averageUtilization !== undefined && averageValue !== undefined) {
    const text = "may not set both a target raw value and a target utilization";
    errors.push(forbiddenField(`${at}.averageValue`, text));
  }
}

function isPositive(amount: string): boolean {
  return compareQuantities(amount, "0") > 0;
}
