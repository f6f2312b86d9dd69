/** Go's `%#v` format and type names for JSON values. */
import { GoFloat, isGoMap } from "../../../kubernetes/api/notation/go-float";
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

/** Name of a value's Go type, as decoded from JSON. */
export function goType(value: unknown): string {
  if (value === null || value === undefined) return "nil";
  if (value instanceof GoFloat) return "float64";
  if (typeof value === "number") return Number.isInteger(value) ? "int64" : "float64";
  if (typeof value === "boolean") return "bool";
  if (Array.isArray(value)) return "[]interface {}";
  return typeof value === "object" ? "map[string]interface {}" : "string";
}
