/** Sprig template functions for strings. */
import { decodeBytes, encodeBytes, GoFloat } from "../../kit/api";
import { finiteText, goQuote, TemplateError, type Fn } from "../../kit/kubectl";
import {
  bytesOfText,
  compileExpression,
  ExpressionError,
  lengthOf,
  own,
  sha1,
  sha256,
  sha512,
  spend,
  textOfBytes,
  type Expression,
} from "../../kit/shared";

/** Maximum length of a generated string. */
const LONGEST = 1_000_000;

/** The error of a function. The caller adds the name under which it was called. */
export class CallError extends Error {}

/** Go's panics when a function inspects the type of nil. */
export const NIL_POINTER = "runtime error: invalid memory address or nil pointer dereference";
export const ZERO_VALUE = "reflect: call of reflect.Value.Type on zero Value";

export const isNil = (value: unknown): value is null | undefined => value === null || value === undefined;

export function textOf(value: unknown): string {
  spend(lengthOf(value));
  if (typeof value === "string") return value;
  return isNil(value) ? "" : finiteText(value);
}

/** Converts like Go's `cast.ToFloat64`: whatever is not a number is 0. */
export function numberOf(value: unknown): number {
  if (value instanceof GoFloat) return value.number;
  const number = typeof value === "object" || /\s|^0[box]/i.test(textOf(value)) ? 0 : Number(value);
  return Number.isNaN(number) ? 0 : number;
}

/** Wraps a function that takes only strings. */
export const texts =
  (make: (...given: readonly string[]) => unknown): Fn =>
  (args) =>
    make(...args.map(textOf));

export function joined(parts: readonly string[], sign: string): string {
  spend(parts.length * sign.length);
  return parts.join(sign);
}

/** Go measures and cuts a string by its UTF-8 bytes. This text has one character for each. */
const asBytes = (value: unknown): string =>
  textOf(value).replace(/\P{ASCII}/gu, (char) => {
    spend(50);
    return String.fromCodePoint(...bytesOfText(char));
  });

/** A cut can split a character, whose bytes then remain, as in Go. */
function fromBytes(bytes: string): string {
  if (!/\P{ASCII}/u.test(bytes)) return bytes;
  spend(10 * bytes.length);
  return textOfBytes(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
}

function countOf(count: unknown): number {
  if (numberOf(count) < 0) throw new CallError("strings: negative Repeat count");
  return numberOf(count);
}

function indent(width: unknown, text: unknown): string {
  spend(countOf(width));
  const space = " ".repeat(countOf(width));
  return space + joined(textOf(text).split("\n"), `\n${space}`);
}

function repeated(count: unknown, text: unknown): string {
  const one = textOf(text);
  const times = countOf(count);
  if (one.length * times > LONGEST) throw new TemplateError("error calling repeat: the text is too long");
  return one.repeat(times);
}

function truncated(length: unknown, text: unknown): string {
  const size = numberOf(length);
  return fromBytes(size < 0 ? asBytes(text).slice(size) : asBytes(text).slice(0, size));
}

export function expression(source: unknown): Expression {
  try {
    return compileExpression(textOf(source));
  } catch (e) {
    if (e instanceof ExpressionError) throw new TemplateError(e.message);
    throw e;
  }
}

/** Regex equivalents of glob tokens. Only `**` matches across directories. */
const WILD: Readonly<Record<string, string>> = {
  "**": ".*",
  "*": "[^/]*",
  "?": "[^/]",
  "[!": "[^",
  "{": "(?:",
  ",": "|",
  "}": ")",
};

/** `config/*.json`, `**.yaml`, `{a,b}/[!c]?` */
export function glob(pattern: string): Expression {
  const signs = /\*\*|\[!|[*?{}]|,(?=[^{]*\})|[.+^$()|]/g;
  return expression(`^(?:${pattern.replace(signs, (sign) => own(WILD, sign) ?? `\\${sign}`)})$`);
}

/** Breaks lines at the last space that fits. A longer word stays whole, unless it `cutsWords`. */
function wrapped(limit: unknown, end: string, value: unknown, cutsWords: boolean): string {
  const [text, width] = [asBytes(value), Math.max(numberOf(limit), 1)];
  const lines: string[] = [];
  let at = 0;
  while (text.length - at > width) {
    const space = text[at] === " " ? 0 : text.slice(at, at + width + 1).lastIndexOf(" ");
    const to = space >= 0 ? at + space : cutsWords ? at + width : text.indexOf(" ", at + width);
    if (to < 0) break;
    if (to > at) lines.push(text.slice(at, to));
    at = text[to] === " " ? to + 1 : to;
  }
  return fromBytes(joined([...lines, text.slice(at)], asBytes(end || "\n")));
}

/** Sprig reads each byte as a Latin-1 character here, which garbles other text if it has a space to remove. */
function withoutSpaces(text = ""): string {
  const bytes = asBytes(text);
  return /\p{White_Space}/u.test(bytes) ? bytes.replace(/\p{White_Space}/gu, "") : text;
}

/** An empty text matches before each character, and at the end. */
const replaced = (from = "", to = "", text = ""): string =>
  joined(from === "" ? ["", ...Array.from(text), ""] : text.split(from), to);

const found = (pattern: unknown, text: string): string[] =>
  Array.from(expression(pattern).all(text), ([[from, to]]) => text.slice(from, to));

/** @param max the greatest number of parts; negative for all */
function splitAt(pattern: unknown, text: string, max: number): string[] {
  const parts: string[] = [];
  let [at, end] = [0, 0];
  if (max === 0) return [];
  if (text === "" && pattern !== "") return [""];
  for (const [[from, to]] of expression(pattern).all(text)) {
    if (parts.length === max - 1) break;
    // An empty match at either end makes no part.
    if (to > 0) parts.push(text.slice(at, from));
    [at, end] = [to, from];
  }
  return end === text.length ? parts : [...parts, text.slice(at)];
}

function replacedAll(pattern: unknown, text: string, by: string): string {
  const groups = by.split("$").length - 1;
  for (const [[from, to]] of expression(pattern).all(text)) spend(100 + by.length + groups * (to - from));
  return expression(pattern).replace(text, by, true);
}

/** Go skips line breaks. Sprig returns an error as the result. */
function decoded(text: string): string {
  const bytes = decodeBytes(text.replace(/[\r\n]/g, ""));
  if (bytes !== undefined) return textOfBytes(Uint8Array.from(bytes));
  const valid = /^[A-Za-z\d+/\r\n]*/.exec(text)?.[0] ?? "";
  const digits = valid.replace(/[\r\n]/g, "").length % 4;
  const padding =
    digits < 2 ? "" : (new RegExp(`^={${4 - digits}}|^=$`).exec(text.slice(valid.length))?.[0] ?? "");
  return `illegal base64 data at input byte ${valid === text ? text.length - digits : valid.length + padding.length}`;
}

const BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/** Regroups digits of `from` bits into digits of `to` bits. The last one is filled with zeros. */
function regrouped(digits: readonly number[], from: number, to: number): number[] {
  spend(50 * digits.length);
  const bits = digits.map((digit) => digit.toString(2).padStart(from, "0")).join("");
  const group = (i: number): string => bits.slice(i * to, (i + 1) * to).padEnd(to, "0");
  return Array.from({ length: Math.ceil(bits.length / to) }, (_, i) => Number.parseInt(group(i), 2));
}

function toBase32(text = ""): string {
  const digits = regrouped([...bytesOfText(text)], 8, 5).map((digit) => BASE32[digit]);
  return digits.join("").padEnd(Math.ceil(digits.length / 8) * 8, "=");
}

function fromBase32(text = ""): string {
  const invalid = /[^A-Z2-7=]/.exec(text)?.index ?? text.length - (text.length % 8);
  if (invalid < text.length) return `illegal base32 data at input byte ${invalid}`;
  const digits = Array.from(text.replaceAll("=", ""), (char) => BASE32.indexOf(char));
  return textOfBytes(Uint8Array.from(regrouped(digits, 5, 8).slice(0, Math.floor((digits.length * 5) / 8))));
}

const ADLER_MODULUS = 65_521;

function adler32(text = ""): string {
  let [low, high] = [1, 0];
  for (const byte of bytesOfText(text)) {
    low = (low + byte) % ADLER_MODULUS;
    high = (high + low) % ADLER_MODULUS;
  }
  return String(high * 0x10000 + low);
}

/** Shortens a text to `width` characters around `offset`, with `...` for what is left out. */
function abbreviated(offset: number, width: number, text: string): string {
  if (width < (offset > 0 ? 7 : 4) || text.length <= width) return text;
  const from = Math.min(offset, text.length - width + 3);
  if (from <= 4) return `${text.slice(0, width - 3)}...`;
  return `...${abbreviated(0, width - 3, text.slice(from))}`;
}

function substring(from: number, to: number, text: string): string {
  const end = from >= 0 && (to < 0 || to > text.length) ? text.length : to;
  const outside = "runtime error: slice bounds out of range";
  if (end < 0 || end > text.length)
    throw new CallError(`${outside} [:${end}]${end < 0 ? "" : ` with length ${text.length}`}`);
  if (from > end) throw new CallError(`${outside} [${from}:${end}]`);
  return text.slice(Math.max(from, 0), end);
}

const quoted = (quote: (text: string) => string): Fn => {
  return (args) =>
    args
      .filter((arg) => !isNil(arg))
      .map((arg) => quote(textOf(arg)))
      .join(" ");
};

export const TEXT_FUNCTIONS: Readonly<Record<string, Fn>> = {
  abbrev: ([width, text]) => fromBytes(abbreviated(0, numberOf(width), asBytes(text))),
  abbrevboth: ([offset, width, text]) =>
    fromBytes(abbreviated(numberOf(offset), numberOf(width), asBytes(text))),
  adler32sum: texts(adler32),
  b32dec: texts(fromBase32),
  b32enc: texts(toBase32),
  b64dec: ([text]) => decoded(textOf(text)),
  b64enc: texts((text = "") => encodeBytes(bytesOfText(text))),
  cat: (args) =>
    args
      .filter((arg) => !isNil(arg))
      .map(textOf)
      .join(" "),
  contains: texts((part = "", text = "") => text.includes(part)),
  hasPrefix: texts((part = "", text = "") => text.startsWith(part)),
  hasSuffix: texts((part = "", text = "") => text.endsWith(part)),
  hello: () => "Hello!",
  indent: ([width, text]) => indent(width, text),
  initials: texts((text = "") => asBytes(text).replace(/(\P{White_Space})\P{White_Space}*|./gsu, "$1")),
  nindent: ([width, text]) => `\n${indent(width, text)}`,
  nospace: texts(withoutSpaces),
  plural: ([one, many, count]) => (numberOf(count) === 1 ? one : many),
  quote: quoted(goQuote),
  regexFind: ([pattern, text]) => found(pattern, textOf(text))[0] ?? "",
  regexFindAll: ([pattern, text, count]) =>
    found(pattern, textOf(text)).slice(0, numberOf(count) < 0 ? undefined : numberOf(count)),
  regexMatch: ([pattern, text]) => expression(pattern).test(textOf(text)),
  regexReplaceAll: ([pattern, text, by]) =>
    replacedAll(pattern, textOf(text), textOf(by).replace(/\$\{(\w+)\}/g, "$$$1")),
  regexReplaceAllLiteral: ([pattern, text, by]) =>
    replacedAll(pattern, textOf(text), textOf(by).replaceAll("$", "$$$$")),
  regexQuoteMeta: texts((text = "") => text.replace(/[\\.+*?()|[\]{}^$]/g, "\\$&")),
  regexSplit: ([pattern, text, max]) => splitAt(pattern, textOf(text), numberOf(max)),
  repeat: ([count, text]) => repeated(count, text),
  replace: texts(replaced),
  sha1sum: texts((text = "") => sha1(bytesOfText(text))),
  sha256sum: texts((text = "") => sha256(bytesOfText(text))),
  sha512sum: texts((text = "") => sha512(bytesOfText(text))),
  squote: quoted((text) => `'${text}'`),
  substr: ([from, to, text]) => fromBytes(substring(numberOf(from), numberOf(to), asBytes(text))),
  toString: ([value]: readonly unknown[]) => finiteText(value),
  trim: texts((text = "") => trimmed((char) => /\p{White_Space}/u.test(char), text)),
  trimAll: texts((set = "", text = "") => trimmed((char) => set.includes(char), text)),
  trimPrefix: texts((part = "", text = "") => (text.startsWith(part) ? text.slice(part.length) : text)),
  trimSuffix: texts((part = "", text = "") =>
    part !== "" && text.endsWith(part) ? text.slice(0, -part.length) : text,
  ),
  trunc: ([length, text]) => truncated(length, text),
  wrap: ([width, text]) => wrapped(width, "", text, false),
  wrapWith: ([width, end, text]) => wrapped(width, textOf(end), text, true),
};

function trimmed(isCut: (char: string) => boolean, text: string): string {
  const chars = Array.from(text);
  const from = chars.findIndex((c) => !isCut(c));
  return from < 0 ? "" : chars.slice(from, chars.findLastIndex((c) => !isCut(c)) + 1).join("");
}
