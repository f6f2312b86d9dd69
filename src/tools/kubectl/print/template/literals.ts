/** The values of constants in Go templates (`newNumber` in `text/template/parse/node.go`, and `strconv`). */
import { GoFloat } from "../../../../kubernetes/api/notation/go-float";
import { bytesOfText, textOfBytes } from "../../../../shared/encoding/bytes-text";
import { goQuote } from "../../cli/quote";
import { goInt } from "./signature";

type Fail = (message: string) => never;

/** @param text the text of a `literal` token */
export function literalValue(text: string, fail: Fail): unknown {
  if (text === "true" || text === "false") return text === "true";
  if (text === "nil") return null;
  if (text.startsWith("`")) return text.slice(1, -1).replaceAll("\r", "");
  if (text.startsWith('"')) return stringOf(text, fail);
  return text.startsWith("'") ? characterOf(text, fail) : numberOf(text, fail);
}

const ESCAPE = /\\(?:x[\da-fA-F]{2}|[0-3][0-7]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|.)/gsu;
const SHORT_ESCAPES = { letters: "abfnrtv\\", characters: "\u0007\b\f\n\r\t\v\\" };

/** The code point, or after `\x` and octal digits the byte. Only the literal's own quote can be escaped. */
function codeOf(escape: string, quote: string, fail: Fail): number {
  const [, kind = "", digit] = escape;
  if (digit === undefined) {
    const char = kind === quote ? quote : SHORT_ESCAPES.characters[SHORT_ESCAPES.letters.indexOf(kind)];
    return char?.codePointAt(0) ?? fail("invalid syntax");
  }
  const code = /\d/.test(kind) ? Number(`0o${escape.slice(1)}`) : Number(`0x${escape.slice(2)}`);
  return code > 0x10_ffff || (code >= 0xd800 && code < 0xe000) ? fail("invalid syntax") : code;
}

function stringOf(text: string, fail: Fail): string {
  const body = text.slice(1, -1);
  if (!body.includes("\\")) return body;
  const unescaped = body.replace(ESCAPE, (escape) => {
    const code = codeOf(escape, '"', fail);
    return /^\\u/i.test(escape) ? String.fromCodePoint(code) : textOfBytes(Uint8Array.of(code));
  });
  // Several escaped bytes can form one character.
  return textOfBytes(bytesOfText(unescaped));
}

function characterOf(text: string, fail: Fail): number {
  const body = text.slice(1, -1);
  const [first = fail("invalid syntax")] = body.startsWith("\\") ? (body.match(ESCAPE) ?? []) : body;
  const code = first.startsWith("\\") ? codeOf(first, "'", fail) : (first.codePointAt(0) ?? 0);
  return first === body ? code : fail(`malformed character constant: ${text}`);
}

/** An underscore can only separate digits, or follow the prefix of a base. */
const hasStrayUnderscore = (text: string): boolean =>
  (/^0x/i.test(text) ? /(?<![\da-fx])_|_(?![\da-f])/i : /(?<![\dob])_|_(?!\d)/i).test(text);

function numberOf(text: string, fail: Fail): unknown {
  const illegal = (): never => fail(`illegal number syntax: ${goQuote(text)}`);
  const unsigned = text.replace(/^[-+]/, "");
  const digits = unsigned.replaceAll("_", "");
  const sign = text.startsWith("-") ? -1 : 1;
  if (hasStrayUnderscore(unsigned)) illegal();
  if (/[\d.]i$/.test(text)) fail("complex numbers are not simulated in Kubarium");
  if (/^(?:0x[\da-f]+|0o[0-7]+|0b[01]+|0[0-7]*|[1-9]\d*)$/i.test(digits)) {
    const integer = BigInt(digits.replace(/^0(?=\d)/, "0o")) * BigInt(sign);
    if (integer === BigInt.asIntN(64, integer)) return goInt(integer);
    if (integer === BigInt.asUintN(64, integer)) fail(`${text} overflows int`);
  }
  // Go says this of `08` too.
  if (/^\d+$/.test(digits)) fail(`integer overflow: ${goQuote(text)}`);
  const float = /^0[box]/i.test(digits) ? hexFloat(digits) : Number(digits || NaN);
  return Number.isFinite(float) ? new GoFloat(sign * float) : illegal();
}

/** Caps hex float exponents at about twice the float64 exponent range. */
const MAX_DOUBLINGS = 4200;

/** `0x1.8p3`. NaN for any other text. */
function hexFloat(digits: string): number {
  const [, whole = "", fraction = "", exponent] =
    /^0x([\da-f]*)(?:\.([\da-f]*))?p([-+]?\d+)$/i.exec(digits) ?? [];
  const power = Number(exponent) - 4 * fraction.length;
  let number = Number(`0x${whole}${fraction}`);
  for (let n = Math.min(Math.abs(power), MAX_DOUBLINGS); n > 0; n--) number *= power < 0 ? 0.5 : 2;
  return number;
}
