/** Go's built-in template functions, plus kubectl's `exists` and `base64decode`. */
import { goType } from "../../../../kubernetes/api/notation/go-text";
import { bytesOfText, textOfBytes } from "../../../../shared/encoding/bytes-text";
import { spend } from "../../../../shared/programs/work-budget";
import { compareCodePoints } from "../../../../shared/text/compare";
import { own } from "../../../../shared/data/own";
import { decodeBytes } from "../../../../shared/encoding/base64";
import { GoFloat, isGoMap } from "../../../../kubernetes/api/notation/go-float";
import { printf } from "./printf";
import { TemplateError } from "./parse";
import { finiteText } from "./finite";
import { integerOf, narrowed, type Signature } from "./signature";

export interface Fn {
  (args: readonly unknown[]): unknown;
  /** Without it, any arguments are accepted. */
  readonly signature?: Signature | undefined;
}

const decode: Fn = ([text]) => {
  const decoded = decodeBytes(text as string);
  if (decoded === undefined)
    throw new TemplateError("error calling base64decode: illegal base64 data at input byte 0");
  return textOfBytes(Uint8Array.from(decoded));
};

/** Go template truthiness: empty, zero, false and nil values are false. */
export function isTrue(value: unknown): boolean {
  if (value instanceof GoFloat) return value.number !== 0;
  if (Array.isArray(value)) return value.length > 0;
  if (isGoMap(value)) return Object.keys(value).length > 0;
  return Boolean(value);
}

/** Go measures, indexes and cuts a string by its UTF-8 bytes. */
function bytesOf(text: string): Uint8Array {
  spend(text.length);
  return bytesOfText(text);
}

function slice([value, from = 0, to]: readonly unknown[]): unknown {
  const bounds = [Number(from), to === undefined ? undefined : Number(to)] as const;
  if (typeof value === "string") return textOfBytes(bytesOf(value).slice(...bounds));
  if (Array.isArray(value)) return value.slice(...bounds);
  throw new TemplateError(`error calling slice: can't slice item of type ${goType(value)}`);
}

function member(name: string, value: unknown, key: unknown): unknown {
  if (value === null || value === undefined)
    throw new TemplateError(`error calling ${name}: index of untyped nil`);
  if (typeof value === "string") return member(name, Array.from(bytesOf(value)), key);
  if (Array.isArray(value)) {
    if (typeof key !== "number") {
      throw new TemplateError(`error calling ${name}: cannot index slice/array with type ${goType(key)}`);
    }
    if (key < 0 || key >= value.length) {
      throw new TemplateError(`error calling ${name}: reflect: slice index out of range`);
    }
    return value[key] as unknown;
  }
  if (!isGoMap(value)) {
    throw new TemplateError(`error calling ${name}: can't index item of type ${goType(value)}`);
  }
  if (typeof key !== "string") {
    throw new TemplateError(`error calling ${name}: value has type ${goType(key)}; should be string`);
  }
  return own(value, key);
}

function length(value: unknown): number {
  if (typeof value === "string") return bytesOf(value).length;
  if (Array.isArray(value)) return value.length;
  if (isGoMap(value)) return Object.keys(value).length;
  if (value === null || value === undefined) throw new TemplateError("error calling len: len of nil pointer");
  throw new TemplateError(`error calling len: len of type ${goType(value)}`);
}

/** Returns the value's basic kind, which determines whether two values are comparable. */
function basicKind(name: string, value: unknown): string {
  const type = goType(narrowed(value));
  if (type.includes("interface"))
    throw new TemplateError(`error calling ${name}: invalid type for comparison`);
  return type;
}

const plain = (value: unknown): unknown =>
  integerOf(value) ?? (value instanceof GoFloat ? value.number : (value ?? null));

function equal(name: string, a: unknown, b: unknown): boolean {
  const left = basicKind(name, a);
  const right = basicKind(name, b);
  if (left !== right && left !== "nil" && right !== "nil") {
    throw new TemplateError(`error calling ${name}: incompatible types for comparison`);
  }
  return plain(a) === plain(b);
}

function less(name: string, a: unknown, b: unknown): boolean {
  const left = basicKind(name, a);
  if (left !== basicKind(name, b))
    throw new TemplateError(`error calling ${name}: incompatible types for comparison`);
  if (left === "bool" || left === "nil")
    throw new TemplateError(`error calling ${name}: invalid type for comparison`);
  if (typeof a === "string" && typeof b === "string") return compareCodePoints(a, b) < 0;
  return (plain(a) as number) < (plain(b) as number);
}

/** Go's Sprint, which adds a space between operands if neither is a string. */
function sprint(args: readonly unknown[]): string {
  return args
    .map(
      (arg, i) =>
        (i > 0 && typeof arg !== "string" && typeof args[i - 1] !== "string" ? " " : "") + finiteText(arg),
    )
    .join("");
}

const HTML: Readonly<Record<string, string>> = {
  "<": "&lt;",
  ">": "&gt;",
  "&": "&amp;",
  '"': "&#34;",
  "'": "&#39;",
  "\0": "\ufffd",
};

const hex = (code: number, digits: number): string => code.toString(16).toUpperCase().padStart(digits, "0");

const queryEscape = (char: string): string =>
  char === " " ? "+" : Array.from(bytesOf(char), (byte) => `%${hex(byte, 2)}`).join("");

/** Returns the index of the first match, or the last index if nothing matches. */
function firstOr(args: readonly unknown[], is: (arg: unknown) => boolean): number {
  const at = args.findIndex(is);
  return at < 0 ? args.length - 1 : at;
}

export const FUNCTIONS: Readonly<Record<string, Fn>> = {
  and: (args) => args[firstOr(args, (a) => !isTrue(a))],
  or: (args) => args[firstOr(args, isTrue)],
  not: ([a]) => !isTrue(a),
  len: ([a]) => length(a),
  index: ([value, ...keys]) => keys.reduce((of, key) => member("index", of, key), value),
  slice,
  eq: ([a, ...others]) => others.map((b) => equal("eq", a, b)).some(Boolean),
  ne: ([a, b]) => !equal("ne", a, b),
  lt: ([a, b]) => less("lt", a, b),
  le: ([a, b]) => less("le", a, b) || equal("le", a, b),
  gt: ([a, b]) => !less("gt", a, b) && !equal("gt", a, b),
  ge: ([a, b]) => !less("ge", a, b),
  print: sprint,
  println: (args) => `${args.map(finiteText).join(" ")}\n`,
  printf: ([format, ...args]) => printf(format as string, args),
  html: (args) => sprint(args).replace(/[<>&"'\p{Cc}]/gu, (c) => HTML[c] ?? c),
  urlquery: (args) => sprint(args).replace(/[^\w.~-]/gu, queryEscape),
  js: (args) =>
    sprint(args).replace(/["'\\<>&=]|(?![ \u007f\p{Cs}])[\p{C}\p{Z}]/gu, (c) =>
      `"'\\`.includes(c) ? `\\${c}` : `\\u${hex(c.codePointAt(0) ?? 0, 4)}`,
    ),
  exists: ([value, ...keys]) => exists(value, keys),
  base64decode: decode,
};

function exists(value: unknown, keys: readonly unknown[]): boolean {
  let at = value;
  for (const key of keys) {
    if (Array.isArray(at)) {
      if (typeof key !== "number" || key < 0 || key >= at.length) return false;
      at = at[key] as unknown;
    } else if (isGoMap(at)) {
      if (typeof key !== "string" || !Object.hasOwn(at, key)) return false;
      at = at[key];
    } else return false;
  }
  return true;
}
