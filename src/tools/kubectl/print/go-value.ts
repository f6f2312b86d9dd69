/** Go's `%#v` format and type names for JSON values. */
import { type GoFloat, isGoMap } from "../../../kubernetes/api/notation/go-float";
import { goNumber } from "../../../kubernetes/api/notation/go-text";
import { goQuote } from "../cli/quote";
import { sortedKeys } from "./json";

/** Go's `%#v`: `map[string]interface {}{"a":1}`. */
export function goSyntax(value: unknown): string {
  if (value === null || value === undefined) return "interface {}(nil)";
  if (typeof value === "string") return goQuote(value);
  if (typeof value === "number") return goNumber(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(", ")}}`;
  if (isGoMap(value)) {
    const fields = sortedKeys(value).map((k) => `${goQuote(k)}:${goSyntax(value[k])}`);
    return `map[string]interface {}{${fields.join(", ")}}`;
  }
  return String(value as boolean | GoFloat);
}
