/** Go's Sprintf for template values: strings, numbers, booleans, lists and maps. */
import { goType, sortedKeys } from "../../../../kubernetes/api/notation/go-text";
import { bytesOfText } from "../../../../shared/encoding/bytes-text";
import { spend } from "../../../../shared/programs/work-budget";
import { countCodePoints } from "../../../../shared/text/code-points";
import { goQuote } from "../../cli/quote";
import { GoFloat, isGoMap } from "../../../../kubernetes/api/notation/go-float";
import { goSyntax } from "../go-value";
import { finite, finiteText } from "./finite";
import { integerOf } from "./signature";

/** The name of nil's type in Go's `fmt`. */
const NIL = "<nil>";

interface Directive {
  readonly verb: string;
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  readonly typeOf: (value: unknown) => string;
}

/** @param typeOf names the type of an argument */
export function printf(format: string, args: readonly unknown[], typeOf = goType): string {
  let next = 0;
  let isReordered = false;
  const text = format.replace(
    /%([-+# 0]*)(\d*)(?:\.(\d*))?(?:\[(\d+)\])?(.?)/gsu,
    (
      _,
      flags: string,
      width: string,
      digits: string | undefined,
      index: string | undefined,
      verb: string,
    ) => {
      if (verb === "") return "%!(NOVERB)";
      if (verb === "%") return "%";
      if (index !== undefined) {
        isReordered = true;
        if (Number(index) < 1 || Number(index) > args.length) return `%!${verb}(BADINDEX)`;
        next = Number(index) - 1;
      }
      if (next >= args.length) return `%!${verb}(MISSING)`;
      const precision = digits === undefined ? undefined : Number(digits);
      const directive = { verb, flags, width: Number(width), precision, typeOf };
      const arg = finite(args[next++]);
      if (verb === "T") return pad(typeOf(arg), directive);
      if (verb === "v" && flags.includes("#")) return pad(goSyntax(arg), directive);
      return typeOf(arg) === NIL && verb !== "v" ? `%!${verb}(${NIL})` : formatted(arg, directive);
    },
  );
  if (next >= args.length || isReordered) return text;
  const extra = args
    .slice(next)
    .map((arg) => (typeOf(arg) === NIL ? NIL : `${typeOf(arg)}=${finiteText(arg)}`));
  return `${text}%!(EXTRA ${extra.join(", ")})`;
}

/** A directive applies to each member of a list or map. */
function formatted(value: unknown, directive: Directive): string {
  const each = (member: unknown): string => formatted(member, directive);
  if (value === null || value === undefined) return NIL;
  if (Array.isArray(value)) return `[${value.map(each).join(" ")}]`;
  if (isGoMap(value)) {
    const members = sortedKeys(value).map((key) => `${each(key)}:${each(value[key])}`);
    return `map[${members.join(" ")}]`;
  }
  spend(directive.width + (directive.precision ?? 0));
  return (
    formatScalar(value, directive) ??
    `%!${directive.verb}(${directive.typeOf(value)}=${formatScalar(value, { ...directive, verb: "v" })})`
  );
}

/** Undefined if the verb does not take such a value. */
function formatScalar(value: unknown, directive: Directive): string | undefined {
  if (typeof value === "string") return formatText(value, directive);
  const integer = integerOf(value);
  if (integer !== undefined) return formatInteger(integer, directive);
  if (value instanceof GoFloat) return formatFloat(value.number, directive);
  if (typeof value === "number") return formatFloat(value, directive);
  return "tv".includes(directive.verb) ? pad(finiteText(value), directive) : undefined;
}

const inCaseOf = (verb: string, text: string): string => (/[A-Z]/.test(verb) ? text.toUpperCase() : text);

function formatText(text: string, directive: Directive): string | undefined {
  const { verb, precision } = directive;
  if ("xX".includes(verb)) {
    const digits = Array.from(bytesOfText(text).slice(0, precision), (byte) =>
      byte.toString(16).padStart(2, "0"),
    );
    return pad(inCaseOf(verb, digits.join("")), directive);
  }
  const cut = precision === undefined ? text : Array.from(text).slice(0, precision).join("");
  return "svq".includes(verb) ? pad(verb === "q" ? goQuote(cut) : cut, directive) : undefined;
}

const BASES: Readonly<Record<string, readonly [base: number, prefix: string]>> = {
  b: [2, "0b"],
  o: [8, "0"],
  d: [10, ""],
  v: [10, ""],
  x: [16, "0x"],
  X: [16, "0X"],
};

function formatInteger(value: bigint, directive: Directive): string | undefined {
  const { verb, flags, precision } = directive;
  if ("cq".includes(verb)) {
    const char = value < 0 || value > 0x10_ffff ? "\ufffd" : String.fromCodePoint(Number(value));
    const quoted = char === '"' ? char : goQuote(char).slice(1, -1).replace("'", "\\'");
    return pad(verb === "c" ? char : `'${quoted}'`, directive);
  }
  const [base, prefix = ""] = BASES[verb] ?? [];
  if (base === undefined) return undefined;
  const digits = inCaseOf(verb, (value < 0 ? -value : value).toString(base)).padStart(precision ?? 0, "0");
  const padding = precision === undefined ? directive : { ...directive, flags: flags.replaceAll("0", "") };
  return signed(value < 0, (flags.includes("#") ? prefix : "") + digits, padding);
}

/** The most digits that JavaScript prints. */
const MAX_DIGITS = 99;

function formatFloat(value: number, directive: Directive): string | undefined {
  const { verb } = directive;
  const size = Math.abs(value);
  const precision = directive.precision && Math.min(directive.precision, MAX_DIGITS);
  if (!"vfFeEgG".includes(verb)) return undefined;
  let digits = String(new GoFloat(size));
  if ("fF".includes(verb)) digits = fixed(size, precision ?? 6);
  else if ("eE".includes(verb)) digits = size.toExponential(precision ?? 6);
  else if (precision !== undefined)
    digits = size.toPrecision(precision || 1).replace(/(?:(\.\d*[1-9])|\.)0*(?=e|$)/, "$1");
  return signed(value < 0, inCaseOf(verb, digits.replace(/(?<=e[-+])\d$/, "0$&")), directive);
}

/** Go rounds an exact half to the even digit, and JavaScript rounds it up. */
function fixed(size: number, precision: number): string {
  const cut = /^(.*[02468])\.?50*$/.exec(size.toFixed(MAX_DIGITS + 1))?.[1];
  return cut !== undefined && (cut.split(".")[1] ?? "").length === precision ? cut : size.toFixed(precision);
}

/** Zeros go between the sign and the digits. */
function signed(isNegative: boolean, digits: string, directive: Directive): string {
  const { flags, width, verb } = directive;
  const sign = isNegative ? "-" : flags.includes("+") && verb !== "v" ? "+" : flags.includes(" ") ? " " : "";
  const hasZeros = flags.includes("0") && !flags.includes("-");
  return pad(sign + (hasZeros ? digits.padStart(width - sign.length, "0") : digits), directive);
}

function pad(text: string, { flags, width }: Directive): string {
  spend(width + text.length);
  const missing = Math.max(width - countCodePoints(text), 0);
  if (flags.includes("-")) return text + " ".repeat(missing);
  return (flags.includes("0") ? "0" : " ").repeat(missing) + text;
}
