/** Client-side validation before any request (kubectl `pkg/validation/schema.go`). */
import { isRecord } from "../../../shared/data/record";

/** Returns a validation error, or undefined if the value is a valid object or list. */
export function objectProblem(value: unknown): string | undefined {
  const problems = headProblems(value);
  if (problems.length === 0 && isRecord(value)) {
    const { apiVersion, kind, items } = value;
    if (apiVersion === "v1" && kind === "List") {
      problems.push(...(Array.isArray(items) ? items.flatMap(headProblems) : [NO_OBJECT]));
    }
  }
  const different = [...new Set(problems)];
  return different.length > 1 ? `[${different.join(", ")}]` : different[0];
}

const NO_OBJECT = "invalid object to validate";

function headProblems(value: unknown): string[] {
  if (!isRecord(value)) return [NO_OBJECT];
  return ["apiVersion", "kind"].flatMap((field) => {
    if (value[field] === undefined || value[field] === null) return [`${field} not set`];
    return typeof value[field] === "string" ? [] : [`${field} isn't string type`];
  });
}
