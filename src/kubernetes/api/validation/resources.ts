/** Validation of quantities (`pkg/apis/core/validation/validation.go`). */
import { invalid } from "../field-error";
import type { FieldError } from "../field-error";
import { parseQuantity, quantityProblem } from "../notation/quantity";

export const NOT_NEGATIVE = "must be greater than or equal to 0";

/** The quantity must parse and be non-negative; with `whole`, it must be an integer. */
export function validateQuantity(text: unknown, field: string, errors: FieldError[], whole = false): void {
  const problem = quantityProblem(text);
  if (problem !== undefined) {
    errors.push(invalid(field, text, problem));
    return;
  }
  const { nano, value } = parseQuantity(String(text));
  if (nano < 0n) errors.push(invalid(field, text, NOT_NEGATIVE));
  else if (whole && BigInt(value) * 1_000_000_000n !== nano) {
    errors.push(invalid(field, text, "must be an integer"));
  }
}

/** The quantity must be greater than zero. */
export function validatePositiveQuantity(text: unknown, field: string, errors: FieldError[]): void {
  const problem = quantityProblem(text);
  if (problem !== undefined) errors.push(invalid(field, text, problem));
  else if (parseQuantity(String(text)).nano <= 0n)
    errors.push(invalid(field, text, "must be greater than zero"));
}

/** The value must be a non-negative integer, if set. */
export function validateNonNegative(value: unknown, field: string, errors: FieldError[]): void {
  if (value === undefined || value === null) return;
  if (typeof value === "number" && Number.isInteger(value) && value >= 0) return;
  errors.push(invalid(field, value, NOT_NEGATIVE));
}
