/** Validation of object references. */
import { invalid, required } from "../field-error";
import type { FieldError } from "../field-error";
import { isPathSegment } from "./names";

/** Kind and name are required, and must be valid path segments. */
export function validateObjectReference(
  reference: { readonly kind?: string; readonly name?: string } | undefined,
  at: string,
  errors: FieldError[],
): void {
  for (const key of ["kind", "name"] as const) {
    const value = reference?.[key] ?? "";
    if (value === "") errors.push(required(`${at}.${key}`));
    else for (const text of isPathSegment(value, false)) errors.push(invalid(`${at}.${key}`, value, text));
  }
}
