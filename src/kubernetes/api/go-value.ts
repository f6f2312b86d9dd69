import { isRecord } from "../../shared/data/record";

/**
 * Converts a value for error messages, using the field names, order and zero values of the internal Go struct.
 * @param form the zero-valued struct, in which each list has one item as a template
 */
export function goValue(value: unknown, form: unknown): unknown {
  if (value === undefined) return typeof form === "object" ? null : form;
  if (Array.isArray(form) && Array.isArray(value)) return value.map((item) => goValue(item, form[0]));
  if (!isRecord(form) || !isRecord(value)) return value;
  const byLowerKey = new Map(Object.entries(value).map(([key, member]) => [key.toLowerCase(), member]));
  return Object.fromEntries(
    Object.entries(form).map(([name, inner]) => [name, goValue(byLowerKey.get(name.toLowerCase()), inner)]),
  );
}

/** Struct templates shared by several kinds. */
export const ROLLING_STRATEGY = { Type: "", RollingUpdate: { MaxUnavailable: 0, MaxSurge: 0 } };
const REQUIREMENTS = [{ Key: "", Operator: "", Values: null }];
export const NODE_SELECTOR_TERM = { MatchExpressions: REQUIREMENTS, MatchFields: REQUIREMENTS };
