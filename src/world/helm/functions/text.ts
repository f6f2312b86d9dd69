/** Sprig template functions for strings. */
import { decodeBase64, encodeBase64, GoFloat, utf8 } from "../../kit/api";
import { finiteText, goQuote, TemplateError, type Fn } from "../../kit/kubectl";
import {
  capitalize,
  compileExpression,
  ExpressionError,
  lengthOf,
  own,
  sha1,
  sha256,
  sha512,
  spend,
  type Expression,
} from "../../kit/shared";

/** Maximum length of a generated string. */
const LONGEST = 1_000_000;

export function textOf(value: unknown): string {
  spend(lengthOf(value));
  if (typeof value === "string") return value;
  return value === null || value === undefined ? "" : finiteText(value);
}

export function numberOf(value: unknown): number {
  if (value instanceof GoFloat) return value.number;
  const number = typeof value === "string" ? Number.parseFloat(value) : Number(value ?? 0);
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

/** Splits `fooBar baz` into `foo`, `Bar` and `baz`. */
const words = (text: string): string[] =>
  text
    .replace(/([a-z\d])([A-Z])/g, "$1 $2")
    .split(/[\s_-]+/)
    .filter((word) => word !== "");

function indent(width: unknown, text: unknown): string {
  const space = " ".repeat(Math.min(Math.max(numberOf(width), 0), 1000));
  return space + joined(textOf(text).split("\n"), `\n${space}`);
}

function repeated(count: unknown, text: unknown): string {
  const one = textOf(text);
  const times = Math.max(numberOf(count), 0);
  if (one.length * times > LONGEST) throw new TemplateError("error calling repeat: the text is too long");
  return one.repeat(times);
}

function truncated(length: unknown, text: unknown): string {
  const size = numberOf(length);
  return size < 0 ? textOf(text).slice(size) : textOf(text).slice(0, size);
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

/** Breaks lines between words. */
function wrapped(width: unknown, end: unknown, text: unknown): string {
  const lines: string[] = [];
  for (const word of textOf(text).split(" ")) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && longer.length <= numberOf(width)) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return joined(lines, textOf(end));
}

const found = (pattern: unknown, text: string): string[] =>
  Array.from(expression(pattern).all(text), ([[from, to]]) => text.slice(from, to));

function splitAt(pattern: unknown, text: string): string[] {
  const parts: string[] = [];
  let at = 0;
  for (const [[from, to]] of expression(pattern).all(text)) {
    parts.push(text.slice(at, from));
    at = to;
  }
  return [...parts, text.slice(at)];
}

function replacedAll(pattern: unknown, text: string, by: string): string {
  const groups = by.split("$").length - 1;
  for (const [[from, to]] of expression(pattern).all(text)) spend(100 + by.length + groups * (to - from));
  return expression(pattern).replace(text, by, true);
}

function decoded(text: unknown): string {
  return decodeBase64(textOf(text)) ?? "illegal base64 data at input byte 0";
}

const quoted = (quote: (text: string) => string): Fn => {
  return (args) =>
    args
      .filter((arg) => arg !== null && arg !== undefined)
      .map((arg) => quote(textOf(arg)))
      .join(" ");
};

export const TEXT_FUNCTIONS: Readonly<Record<string, Fn>> = {
  abbrev: ([width, text]) =>
    textOf(text).length > numberOf(width) ? `${truncated(numberOf(width) - 3, text)}...` : textOf(text),
  b64dec: ([text]) => decoded(text),
  b64enc: texts((text = "") => encodeBase64(text)),
  camelcase: texts((text = "") => words(text).map(capitalize).join("")),
  cat: (args) =>
    args
      .filter((arg) => arg !== undefined && arg !== null)
      .map(textOf)
      .join(" "),
  contains: texts((part = "", text = "") => text.includes(part)),
  hasPrefix: texts((part = "", text = "") => text.startsWith(part)),
  hasSuffix: texts((part = "", text = "") => text.endsWith(part)),
  indent: ([width, text]) => indent(width, text),
  initials: texts((text = "") => text.replace(/(\S)\S*\s*|\s+/g, "$1")),
  kebabcase: texts((text = "") => words(text).join("-").toLowerCase()),
  lower: texts((text = "") => text.toLowerCase()),
  nindent: ([width, text]) => `\n${indent(width, text)}`,
  nospace: texts((text = "") => text.replace(/\s/g, "")),
  plural: ([one, many, count]) => (count === 1 ? one : many),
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
  regexSplit: ([pattern, text]) => splitAt(pattern, textOf(text)),
  repeat: ([count, text]) => repeated(count, text),
  replace: texts((from = "", to = "", text = "") => text.replaceAll(from, () => textOf(to))),
  sha1sum: texts((text = "") => sha1(utf8(text))),
  sha256sum: texts((text = "") => sha256(utf8(text))),
  sha512sum: texts((text = "") => sha512(utf8(text))),
  snakecase: texts((text = "") => words(text).join("_").toLowerCase()),
  squote: quoted((text) => `'${text}'`),
  substr: ([from, to, text]) =>
    textOf(text).slice(Math.max(numberOf(from), 0), numberOf(to) < 0 ? undefined : numberOf(to)),
  swapcase: texts((text = "") =>
    text.replace(/\p{L}/gu, (c) => (c === c.toLowerCase() ? c.toUpperCase() : c.toLowerCase())),
  ),
  title: texts((text = "") => text.replace(/(^|\s)\S/g, (first) => first.toUpperCase())),
  toString: texts((text = "") => text),
  trim: texts((text = "") => text.trim()),
  trimAll: texts((set = "", text = "") => trimmed(set, text)),
  trimPrefix: texts((part = "", text = "") => (text.startsWith(part) ? text.slice(part.length) : text)),
  trimSuffix: texts((part = "", text = "") =>
    part !== "" && text.endsWith(part) ? text.slice(0, -part.length) : text,
  ),
  trunc: ([length, text]) => truncated(length, text),
  untitle: texts((text = "") => text.replace(/(^|\s)\S/g, (first) => first.toLowerCase())),
  upper: texts((text = "") => text.toUpperCase()),
  wrap: ([width, text]) => wrapped(width, "\n", text),
  wrapWith: ([width, end, text]) => wrapped(width, end, text),
};

function trimmed(set: string, text: string): string {
  const chars = Array.from(text);
  const from = chars.findIndex((c) => !set.includes(c));
  return from < 0 ? "" : chars.slice(from, chars.findLastIndex((c) => !set.includes(c)) + 1).join("");
}
