/** Validation of paths and file modes in pods. */
import { invalid } from "../../field-error";
import type { FieldError } from "../../field-error";

/** Rejects `..` segments. */
export function validateNoBacksteps(path: string, field: string, errors: FieldError[]): void {
  if (path.split("/").includes("..")) errors.push(invalid(field, path, "must not contain '..'"));
}

/** Requires a relative path without `..` segments. */
export function validateDescending(path: string, field: string, errors: FieldError[]): void {
  if (path.startsWith("/")) errors.push(invalid(field, path, "must be a relative path"));
  validateNoBacksteps(path, field, errors);
}

/** Also rejects a leading `..`, which is reserved for the volume's internal entries. */
export function validateFilePath(path: string, field: string, errors: FieldError[]): void {
  validateDescending(path, field, errors);
  if (path.startsWith("..") && !path.startsWith("../")) {
    errors.push(invalid(field, path, "must not start with '..'"));
  }
}

export function validateMode(mode: number | undefined, field: string, errors: FieldError[]): void {
  if (mode === undefined || (mode >= 0 && mode <= 0o777)) return;
  errors.push(invalid(field, mode, "must be a number between 0 and 0777 (octal), both inclusive"));
}
