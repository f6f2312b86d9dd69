/** Compares, adds and formats resource quantities (apimachinery `pkg/api/resource/quantity.go`). */
import { memoize } from "../../../shared/data/memoize";
import {
  BINARY_SUFFIXES,
  CACHE_SIZE,
  DECIMAL_SUFFIXES,
  divideUp,
  NANO,
  quantityOf,
  readQuantity,
  WRONG_FORMAT,
  type Quantity,
} from "../../../shared/kubernetes/quantity";

/** A quantity parse error, with upstream's message. */
class QuantityError extends Error {
  override readonly name = "QuantityError";
}

/** Parses a quantity. Throws `QuantityError` with upstream's message. */
export function parseQuantity(text: string): Quantity {
  const found = readQuantity(text);
  if (typeof found === "string") throw new QuantityError(found);
  return found;
}

/** Returns the parse error, if any. JSON numbers are accepted, as upstream. */
export function quantityProblem(text: unknown): string | undefined {
  if (typeof text !== "string" && typeof text !== "number") return WRONG_FORMAT;
  const found = readQuantity(String(text));
  return typeof found === "string" ? found : undefined;
}

/** Parses a quantity to whole units (bytes, pods), rounding up. */
export function value(text: string): number {
  return parseQuantity(text).value;
}

/** Parses a quantity to milli-units (millicores), rounding up. */
export function milliValue(text: string): number {
  return parseQuantity(text).milli;
}

/** -1, 0 or 1 as `a` is less than, equal to or more than `b`. */
export function compareQuantities(a: string, b: string): number {
  if (a === b) return 0;
  const left = parseQuantity(a).nano;
  const right = parseQuantity(b).nano;
  return left < right ? -1 : left > right ? 1 : 0;
}

/** Formats canonically, using the largest suffix that needs no fraction. */
function formatQuantity(quantity: Quantity): string {
  const { nano } = quantity;
  if (nano === 0n) return "0";
  const inBinary = quantity.format === "BinarySI" && (nano >= 1024n * NANO || nano <= -1024n * NANO);
  if (inBinary) return formatBinary(divideUp(nano, NANO));
  let mantissa = nano;
  let exponent = -9;
  while (exponent < 18 && mantissa % 1000n === 0n) {
    mantissa /= 1000n;
    exponent += 3;
  }
  if (quantity.format === "DecimalExponent")
    return exponent === 0 ? `${mantissa}` : `${mantissa}e${exponent}`;
  return `${mantissa}${DECIMAL_SUFFIXES[exponent / 3 + 3]![0]}`;
}

function formatBinary(whole: bigint): string {
  let mantissa = whole;
  let step = 0;
  while (step < 6 && mantissa % 1024n === 0n) {
    mantissa /= 1024n;
    step++;
  }
  return `${mantissa}${BINARY_SUFFIXES[step]!}`;
}

/** Returns the canonical stored form (`0.5` → `500m`). Invalid input is returned unchanged. */
export const canonicalQuantity = memoize(CACHE_SIZE, (text: string): string => {
  const parsed = readQuantity(text);
  return typeof parsed === "string" ? text : formatQuantity(parsed);
});

/** Returns `a + sign × b`, in the format of `a` unless `a` is zero. */
export function sumQuantities(a: string, b: string, sign: 1 | -1): string {
  const left = parseQuantity(a);
  const right = parseQuantity(b);
  const format = left.nano === 0n ? right.format : left.format;
  return formatQuantity(quantityOf(left.nano + BigInt(sign) * right.nano, format));
}

/** Converts a quantity to another's format, rounding to whole units if the formats differ. */
export function inNotationOf(other: string, text: string): string {
  const [quantity, { format }] = [parseQuantity(text), parseQuantity(other)];
  return quantity.format === format
    ? canonicalQuantity(text)
    : formatQuantity(quantityOf(BigInt(quantity.value) * NANO, format));
}

/** Formats millicores: `1500` → `1500m`, `2000` → `2`. */
export function formatMilli(milli: number): string {
  return formatQuantity(quantityOf(BigInt(milli) * 1_000_000n, "DecimalSI"));
}

/** Formats bytes with a binary suffix: `1073741824` → `1Gi`. */
export function formatBytes(bytes: number): string {
  return formatQuantity(quantityOf(BigInt(bytes) * NANO, "BinarySI"));
}
