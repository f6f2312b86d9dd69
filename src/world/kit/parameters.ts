/** Template parameters for workflows and pipelines. */
import { goText } from "./api";
import { isRecord, own, recordsIn, textIn } from "./shared";

export type Values = Readonly<Record<string, string>>;

/** Maps each parameter's name to one of its fields. */
export const valuesOf = (parameters: unknown, field = "value"): Values =>
  Object.fromEntries(recordsIn(parameters).map((one) => [textIn(one, "name"), goText(one[field] ?? "")]));

/** Substitutes values for matches of `pattern`, which captures the parameter name. */
export function substitute(part: unknown, pattern: RegExp, values: Values): unknown {
  if (typeof part === "string")
    return part.replaceAll(pattern, (whole, name: string) => own(values, name) ?? whole);
  const within = (one: unknown): unknown => substitute(one, pattern, values);
  if (Array.isArray(part)) return part.map(within);
  return isRecord(part) ? Object.fromEntries(Object.entries(part).map(([k, v]) => [k, within(v)])) : part;
}
