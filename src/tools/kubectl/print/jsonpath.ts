/** kubectl's use of JSONPath: printing, and the short syntax of its flags. */
import { findPath, type PathOptions } from "../../../kubernetes/api/jsonpath/evaluate";
import { PathError } from "../../../kubernetes/api/jsonpath/parse";
import { goText } from "../../../kubernetes/api/notation/go-text";
import { compactJson, indentedJson } from "./json";

/** Renders the template for an object. @throws PathError */
export function printPath(template: string, data: unknown, options: PathOptions): string {
  return findPath(template, data, options)
    .map((results) => textOf(results, options.asJson === true))
    .join("");
}

function textOf(results: readonly unknown[], asJson: boolean): string {
  if (asJson) return `${indentedJson(results, "    ")}\n`;
  return results.map((r) => (typeof r === "object" && r !== null ? compactJson(r) : goText(r))).join(" ");
}

/**
 * Normalizes the relaxed syntax of columns and sort keys: `a.b`, `.a.b`, `{a.b}`, `{.a.b}` (kubectl
 * RelaxedJSONPathExpression).
 * @throws PathError
 */
export function relaxedPath(text: string): string {
  if (text === "") return "";
  const match = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(text);
  if (match !== null) return `{.${match[1] ?? match[2] ?? ""}}`;
  throw new PathError(
    "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
  );
}
