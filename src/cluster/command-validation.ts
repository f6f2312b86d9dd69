/** Validators for command fields. Each `…Error` returns a message, or undefined for valid input. */
import { isTooDeep } from "../shared/data/max-depth";
import { describeInput } from "../shared/text/describe-input";
import type { HttpRequestSpec } from "./commands";

/** Maximum length of a path with its query, in characters; above any server's limit. */
const MAX_TEXT = 64 * 1024;
/** The nesting limit of a request body. It fits any API object, and keeps recursive traversal safe. */
const MAX_DEPTH = 250;

export function requestError(request: HttpRequestSpec | undefined): string | undefined {
  const { method, path, headers, body, duplicateFields } = request ?? ({} as Partial<HttpRequestSpec>);
  if (!["GET", "POST", "PUT", "PATCH", "DELETE"].includes(method as string))
    return `unknown method ${describeInput(method)}`;
  if (typeof path !== "string" || !path.startsWith("/")) return "a request needs a path";
  if (path.length > MAX_TEXT) return "the request path is too long";
  if (headers !== undefined && !isTexts(headers)) return "request headers must be strings";
  if (duplicateFields !== undefined && !(Array.isArray(duplicateFields) && isTexts(duplicateFields)))
    return "duplicateFields must be strings";
  if (isTooDeep(body, MAX_DEPTH)) return "the request body is nested too deeply";
  return undefined;
}

export function isTexts(value: unknown): boolean {
  return (
    typeof value === "object" &&
    value !== null &&
    Object.values(value).every((text) => typeof text === "string")
  );
}

export function rangeError(name: string, value: number, min: number, max: number): string | undefined {
  const isValid = Number.isInteger(value) && value >= min && value <= max;
  return isValid ? undefined : `${name} must be an integer from ${min} to ${max}`;
}
