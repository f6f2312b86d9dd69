/** `printf` formatting for the shell and awk. */
import { LimitExceededError } from "../process/effort";

const MAX_WIDTH = 100_000;
const MAX_DIGITS = 100;

/** A parsed format directive, such as `%-5.2f`. */
export interface Directive {
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  /** The conversion character. */
  readonly kind: string;
  /** The time format of `%(…)T`. */
  readonly time: string | undefined;
}

const DIRECTIVE = /%([-+ 0#']*)(\*|\d*)(?:\.(\*|\d*))?[hlLjzt]*(?:([^\d(])|\(([^)]*)\)T)/g;

/**
 * Expands a format string.
 * @param next returns the next formatted value, or a number for `*`
 * @param plain transforms the text between directives
 */
export function filledFormat(
  format: string,
  next: (directive: Directive) => string,
  plain: (text: string) => string = (text) => text,
): string {
  let made = "";
  let from = 0;
  for (const found of format.matchAll(DIRECTIVE)) {
    const [all, flags = "", width = "", precision, kind = "T", time] = found;
    made += plain(format.slice(from, found.index));
    from = found.index + all.length;
    if (kind === "%") {
      made += "%";
      continue;
    }
    const number = (text: string): number => {
      const value = Number(
        text === "*" ? next({ flags: "", width: 0, precision: undefined, kind: "*", time }) : text,
      );
      if (Math.abs(value) > MAX_WIDTH)
        throw new LimitExceededError(`%${text}${kind}: the width exceeds Kubarium's limit`);
      return value || 0;
    };
    const columns = number(width);
    const digits = precision === undefined ? undefined : number(precision);
    made += next({
      flags: columns < 0 ? `${flags}-` : flags,
      width: Math.abs(columns),
      precision: digits === undefined || digits < 0 ? undefined : digits,
      kind,
      time,
    });
  }
  return made + plain(format.slice(from));
}

const padded = (text: string, { flags, width }: Directive): string =>
  flags.includes("-") ? text.padEnd(width) : text.padStart(width);

export const shownText = (text: string, directive: Directive): string =>
  padded(directive.precision === undefined ? text : text.slice(0, directive.precision), directive);

/** Adds the sign and any requested zero padding. */
function signed(digits: string, isNegative: boolean, directive: Directive, prefix = ""): string {
  const { flags, width } = directive;
  const sign = (isNegative ? "-" : flags.includes("+") ? "+" : flags.includes(" ") ? " " : "") + prefix;
  const zeros = flags.includes("0") && !flags.includes("-") && /^\d/.test(digits);
  return padded(sign + (zeros ? digits.padStart(width - sign.length, "0") : digits), directive);
}

const BASES: Readonly<Record<string, number>> = { o: 8, x: 16, X: 16 };

export function shownInteger(value: bigint, directive: Directive): string {
  const { kind, precision, flags } = directive;
  const isSigned = kind === "d" || kind === "i";
  const size = isSigned && value < 0n ? -value : isSigned ? value : BigInt.asUintN(64, value);
  const base = BASES[kind] ?? 10;
  const plain = size.toString(base).padStart(precision ?? 1, "0");
  const prefix = !flags.includes("#") || size === 0n ? "" : base === 16 ? "0x" : base === 8 ? "0" : "";
  // A precision overrides the `0` flag.
  const own = precision === undefined ? directive : { ...directive, flags: flags.replace("0", "") };
  const text = signed(
    plain,
    isSigned && value < 0n,
    isSigned ? own : { ...own, flags: own.flags.replace(/[+ ]/g, "") },
    prefix,
  );
  return kind === "X" ? text.toUpperCase() : text;
}

/** Formats `%e`, padding the exponent to two digits as in C. */
const exponential = (value: number, digits: number): string =>
  value.toExponential(digits).replace(/e([-+])(\d)$/, "e$10$2");

/** Formats `%g`, which selects fixed or exponential notation and strips trailing zeros. */
function general(value: number, precision: number, keepsZeros: boolean): string {
  const digits = Math.max(1, precision);
  const exponent = value === 0 ? 0 : Number(value.toExponential(digits - 1).split("e")[1]);
  const isShort = exponent >= -4 && exponent < digits;
  const text = isShort
    ? value.toFixed(Math.min(MAX_DIGITS, digits - 1 - exponent))
    : exponential(value, digits - 1);
  return keepsZeros || !text.includes(".") ? text : text.replace(/\.?0+(?=$|e)/, "");
}

export function shownFloat(value: number, directive: Directive): string {
  const { kind, precision = 6, flags } = directive;
  const size = Math.abs(value);
  const digits = Math.min(precision, MAX_DIGITS);
  const isFinite = Number.isFinite(value);
  let text = "nan";
  if (size === Number.POSITIVE_INFINITY) text = "inf";
  // From 1e21, `toFixed` switches to exponent notation.
  else if (isFinite && /f/i.test(kind))
    text =
      size < 1e21 ? size.toFixed(digits) : `${BigInt(size)}${digits > 0 ? `.${"0".repeat(digits)}` : ""}`;
  else if (isFinite && /e/i.test(kind)) text = exponential(size, digits);
  else if (isFinite) text = general(size, digits, flags.includes("#"));
  const shown = signed(
    text,
    value < 0 || Object.is(value, -0),
    isFinite ? directive : { ...directive, flags: flags.replace("0", "") },
  );
  return /[EFG]/.test(kind) ? shown.toUpperCase() : shown;
}
