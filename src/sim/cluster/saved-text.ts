/** Parses a saved file's JSON, tolerating the changes that editors, mail and chat make to it. */
import { err, ok, type Result } from "../../shared/result";
import { endOfString } from "../../shared/read-json";
import { jsonFault } from "./json-fault";

/** In characters. */
export const LONGEST_TEXT = 48_000_000;
/** The total members of all objects and arrays. A twin with 5,000 pods has a million. */
const MOST_MEMBERS = 2_000_000;
/** Objects with more keys are slow to parse. */
const MOST_NAMES = 20_000;
/** Deeper than any API object plus its envelope. */
const DEEPEST = 280;
/** The depth of the format's own objects. User payloads are nested below it. */
const OWN_DEPTH = 6;
const OWN_MEMBERS = 16;

const NEW_LINE = 10;
const SPACE = 32;
const QUOTE = 34;
const COMMA = 44;
const COLON = 58;
const OPEN_LIST = 91;
const CLOSE_LIST = 93;
const OPEN_OBJECT = 123;
const CLOSE_OBJECT = 125;

/** Parses JSON. An error completes the sentence "this text is no saved session: …". */
export function readJson(text: string): Result<unknown, string> {
  if (text.length > LONGEST_TEXT) {
    const millions = (n: number): number => Math.round(n / 1e6);
    return err(
      `it has ${millions(text.length)} million characters, and at most ${millions(LONGEST_TEXT)} are read`,
    );
  }
  const plain = unwrap(text);
  if (plain === undefined) return err("it was saved as UTF-16 and read as UTF-8; save it as UTF-8");
  if (plain === "") return err("it is empty");
  // `writeSession` escapes U+FFFD, so a literal one means a decoding error.
  const lost = plain.indexOf("\uFFFD");
  if (lost >= 0) return err(`characters were lost, ${placeOf(plain, lost)}; save it as UTF-8`);
  const wrong = lookOver(plain);
  if (wrong !== undefined) return err(wrong);
  try {
    const value: unknown = JSON.parse(plain);
    // Text copied from a program may be JSON inside a JSON string.
    return typeof value === "string" && value.startsWith("{") ? readJson(value) : ok(value);
  } catch {
    return err(notJson(plain));
  }
}

/** Strips a byte-order mark, whitespace and code fences. Returns undefined for unrecoverable UTF-16. */
function unwrap(text: string): string | undefined {
  const half = text.startsWith("\uFFFD\uFFFD") || text.charCodeAt(0) === 0 || text.charCodeAt(1) === 0;
  const whole = half ? fromHalves(text) : text;
  const plain = whole?.replace(/^(?:\uFEFF|ï»¿)/, "").trim();
  if (plain === undefined || !plain.startsWith("```")) return plain;
  return plain.slice(plain.indexOf("\n") + 1, plain.endsWith("```") ? -3 : undefined).trim();
}

/**
 * Recovers UTF-16 that was read as UTF-8, which has a zero beside every ASCII character. Returns undefined if the
 * text is not all ASCII.
 */
function fromHalves(text: string): string | undefined {
  const start = text.startsWith("\uFFFD\uFFFD") ? 2 : 0;
  const zero = text.charCodeAt(start) === 0 ? 0 : 1;
  const parts: string[] = [];
  let units: number[] = [];
  for (let i = start; i < text.length; i += 2) {
    const unit = text.charCodeAt(i + 1 - zero);
    if (text.charCodeAt(i + zero) !== 0 || !(unit < 128)) return undefined;
    units.push(unit);
    if (units.length < 8192 && i + 2 < text.length) continue;
    parts.push(String.fromCharCode(...units));
    units = [];
  }
  return parts.join("");
}

/** Checks for truncation, duplicate keys and input that is too costly to parse. Returns an error, or undefined. */
function lookOver(text: string): string | undefined {
  const names: string[][] = [];
  /** The number of members still allowed in the container at each depth. */
  const room = [MOST_MEMBERS];
  let depth = 0;
  let members = 0;
  for (let i = 0; i < text.length; i++) {
    const character = text.charCodeAt(i);
    if (character === QUOTE) {
      const end = endOfString(text, i);
      if (end < 0) return "it is cut off: it ends within a text";
      const own = depth <= OWN_DEPTH ? names[depth] : undefined;
      if (own !== undefined && isName(text, end)) {
        const name = text.slice(i, end);
        if (own.includes(name)) return `it says ${name} twice of the same thing, ${placeOf(text, i)}`;
        if (own.length < OWN_MEMBERS) own.push(name);
      }
      i = end - 1;
    } else if (character === OPEN_OBJECT || character === OPEN_LIST) {
      if (++depth > DEEPEST) return `it is nested deeper than any object, ${placeOf(text, i)}`;
      if (depth <= OWN_DEPTH) names[depth] = [];
      room[depth] = character === OPEN_OBJECT ? MOST_NAMES : MOST_MEMBERS;
      members++;
    } else if (character === CLOSE_OBJECT || character === CLOSE_LIST) depth--;
    else if (character === COMMA) {
      members++;
      if (--room[depth]! < 0)
        return `it has an object of more than ${MOST_NAMES} members, ${placeOf(text, i)}`;
    }
    if (members > MOST_MEMBERS) return `it has more than ${MOST_MEMBERS / 1e6} million members`;
  }
  return depth > 0 ? "it is cut off: its end is missing" : undefined;
}

/** True if the string that ends at `end` is an object key. */
function isName(text: string, end: number): boolean {
  let next = end;
  while (text.charCodeAt(next) <= SPACE) next++;
  return text.charCodeAt(next) === COLON;
}

function placeOf(text: string, index: number): string {
  let line = 1;
  let start = 0;
  for (let i = 0; i < index; i++) {
    if (text.charCodeAt(i) !== NEW_LINE) continue;
    line++;
    start = i + 1;
  }
  return `in line ${line}, column ${index - start + 1}`;
}

function notJson(text: string): string {
  if (!/^[[{]/.test(text)) return `it is not JSON, but begins with ${JSON.stringify(text.slice(0, 20))}`;
  const quotes = /[“”„]/.test(text) ? "; an editor may have changed its quotes" : "";
  return `it is not JSON, ${placeOf(text, jsonFault(text))}${quotes}`;
}
