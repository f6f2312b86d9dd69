/** Validation of paths and file modes in pods. */
import { invalid } from "../../field-error";
import type { FieldError } from "../../field-error";

/** Goes no step up. */
export function validateNoBacksteps(path: string, field: string, errors: FieldError[]): void {
  if (path.split("/").includes("..")) errors.push(invalid(field, path, "must not contain '..'"));
}

/** Stays below where it begins. */
export function validateDescending(path: string, field: string, errors: FieldError[]): void {
  if (path.startsWith("/")) errors.push(invalid(field, path, "must be a relative path"));
  validateNoBacksteps(path, field, errors);
}

/** Can be the name of a file in a volume, whose own entries begin with `..`. */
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
