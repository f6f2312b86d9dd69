/** Rejects input for which the API server would give a decoder error or silently use a default. */
import { readQuantity } from "../../../../../shared/kubernetes/quantity";
import type { FormMessages } from "../../../../i18n/en/forms";

export type InputError = keyof FormMessages["inputErrors"];

/** The values that an input accepts. Digits are sent as a number for the three integer formats. */
export type Format = "text" | "quantity" | "integer" | "integer-or-percent" | "integer-or-name";

export interface Constraints {
  readonly format?: Format;
  readonly isRequired?: boolean;
}

const MAX_INT32 = 2 ** 31 - 1;

export const isNumeric = (format: Format = "text"): boolean => format !== "text" && format !== "quantity";

/** Converts an input's text to the value of its field; undefined removes the field. */
export function scalarOf(text: string, format?: Format): string | number | undefined {
  const value = isNumeric(format) ? text.trim() : text;
  if (value === "") return undefined;
  return isNumeric(format) && /^-?\d+$/.test(value) ? Number(value) : value;
}

export function inputErrorOf(
  text: string,
  { format = "text", isRequired = false }: Constraints,
): InputError | undefined {
  const value = scalarOf(text.trim(), format);
  if (typeof value === "number") return Math.abs(value) > MAX_INT32 ? "too-large" : undefined;
  if (value === undefined && !isRequired) return undefined;
  switch (format) {
    case "integer":
      return format;
    case "integer-or-percent":
      return /^\d+%$/.test(value ?? "") ? undefined : format;
    case "quantity":
      return typeof readQuantity(value ?? "") === "string" ? format : undefined;
    case "integer-or-name":
    case "text":
      return value === undefined ? "required" : undefined;
  }
}
