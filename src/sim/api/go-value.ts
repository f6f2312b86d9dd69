import { isRecord } from "../../shared/data/record";

/**
 * A value as refusals show it: with the names, the order and the zeros of the server's own Go struct.
 * @param form the struct with its zeros; a list in it has one item, the form of all
 */
export function goValue(value: unknown, form: unknown): unknown {
  if (value === undefined) return typeof form === "object" ? null : form;
  if (Array.isArray(form) && Array.isArray(value)) return value.map((item) => goValue(item, form[0]));
  if (!isRecord(form) || !isRecord(value)) return value;
  const given = new Map(Object.entries(value).map(([key, member]) => [key.toLowerCase(), member]));
  return Object.fromEntries(
    Object.entries(form).map(([name, inner]) => [name, goValue(given.get(name.toLowerCase()), inner)]),
  );
}

/** Forms that several kinds show. */
export const ROLLING_STRATEGY = { Type: "", RollingUpdate: { MaxUnavailable: 0, MaxSurge: 0 } };
const REQUIREMENTS = [{ Key: "", Operator: "", Values: null }];
export const NODE_SELECTOR_TERM = { MatchExpressions: REQUIREMENTS, MatchFields: REQUIREMENTS };
