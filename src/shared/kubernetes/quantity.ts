/**
 * Parses resource quantities: `500m`, `1Gi`, `2e3` (apimachinery `pkg/api/resource/quantity.go`).
 *
 * Values are exact: a bigint of billionths, the notation's finest unit. The same strings recur, so parsing uses a
 * bounded cache and the hot path is one map lookup.
 */
import { memoize } from "../data/memoize";

type QuantityFormat = "BinarySI" | "DecimalSI" | "DecimalExponent";

export interface Quantity {
  /** The amount in billionths (rounded up). */
  readonly nano: bigint;
  /** The notation it was written in, kept by formatting. */
  readonly format: QuantityFormat;
  /** Whole units, rounded up. Exact up to 2^53. */
  readonly value: number;
  /** Thousandths, rounded up. Exact up to 2^53. */
  readonly milli: number;
}

export const WRONG_FORMAT =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
const WRONG_SUFFIX = "unable to parse quantity's suffix";

export const NANO = 1_000_000_000n;
/** Larger values are capped at the maximum int64. */
const MAX = (2n ** 63n - 1n) * NANO;
export const CACHE_SIZE = 4096;

/** Returns the quantity, or upstream's error message. */
export const readQuantity = memoize(CACHE_SIZE, parseUncached);

/** Builds a quantity from billionths. */
export function quantityOf(nano: bigint, format: QuantityFormat): Quantity {
  return {
    nano,
    format,
    value: Number(divideUp(nano, NANO)),
    milli: Number(divideUp(nano, 1_000_000n)),
  };
}

/** Division rounding away from zero, as upstream's scaling does. */
export function divideUp(a: bigint, b: bigint): bigint {
  const whole = a / b;
  if (whole * b === a) return whole;
  return a < 0n ? whole - 1n : whole + 1n;
}

export const DECIMAL_SUFFIXES: readonly (readonly [string, number])[] = [
  ["n", -9],
  ["u", -6],
  ["m", -3],
  ["", 0],
  ["k", 3],
  ["M", 6],
  ["G", 9],
  ["T", 12],
  ["P", 15],
  ["E", 18],
];
const DECIMAL = new Map(DECIMAL_SUFFIXES);
export const BINARY_SUFFIXES: readonly string[] = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];

function parseUncached(text: string): Quantity | string {
  let at = text[0] === "+" || text[0] === "-" ? 1 : 0;
  const start = at;
  let dots = 0;
  for (; at < text.length; at++) {
    const c = text.charCodeAt(at);
    if (c === 46) dots++;
    else if (c < 48 || c > 57) break;
  }
  const number = text.slice(start, at);
  if (dots > 1 || number.length === dots) return WRONG_FORMAT;
  const suffix = text.slice(at);
  const dot = number.indexOf(".");
  const fraction = dot < 0 ? "" : number.slice(dot + 1);
  const mantissa = BigInt((dot < 0 ? number : number.slice(0, dot) + fraction) || "0");
  const scaled = applySuffix(mantissa, fraction.length, suffix);
  if (typeof scaled === "string") return scaled;
  const nano = scaled.nano > MAX ? MAX : scaled.nano;
  return quantityOf(text[0] === "-" ? -nano : nano, scaled.format);
}

/** `mantissa` × 10^-decimals × suffix, in billionths rounded up. */
function applySuffix(
  mantissa: bigint,
  decimals: number,
  suffix: string,
): { nano: bigint; format: QuantityFormat } | string {
  const binary = suffix === "" ? -1 : BINARY_SUFFIXES.indexOf(suffix);
  if (binary > 0) {
    const scaled = mantissa * NANO * 1024n ** BigInt(binary);
    return { nano: divideUp(scaled, 10n ** BigInt(decimals)), format: "BinarySI" };
  }
  let exponent = DECIMAL.get(suffix);
  let format: QuantityFormat = "DecimalSI";
  if (exponent === undefined) {
    if (suffix[0] !== "e" && suffix[0] !== "E") return badSuffix(suffix);
    exponent = parseExponent(suffix.slice(1));
    if (exponent === undefined) return badSuffix(suffix);
    format = "DecimalExponent";
  }
  const power = 9 + exponent - decimals;
  const nano = power >= 0 ? mantissa * 10n ** BigInt(power) : divideUp(mantissa, 10n ** BigInt(-power));
  return { nano, format };
}

/** Returns the suffix error if all characters are allowed in a suffix, otherwise the format error. */
function badSuffix(suffix: string): string {
  for (const c of suffix) if (!"eEinumkKMGTP+-0123456789".includes(c)) return WRONG_FORMAT;
  return WRONG_SUFFIX;
}

/** Parses the exponent; undefined if invalid or out of range. */
function parseExponent(text: string): number | undefined {
  const digits = text[0] === "+" || text[0] === "-" ? text.slice(1) : text;
  if (digits.length === 0 || digits.length > 2) return undefined;
  for (const c of digits) if (c < "0" || c > "9") return undefined;
  return Number(text);
}
