/** Parses a saved file's JSON, tolerating the changes that editors, mail and chat make to it. */
import { err, ok, type Result } from "../../shared/result";
import { endOfString } from "../../shared/data/read-json";
import { jsonErrorOffset } from "./json-error-offset";
import { MAX_FILE_BYTES } from "../../shared/contracts/file-limit";

/** The total members of all objects and arrays. A twin with 5,000 pods has a million. */
const MAX_MEMBERS = 2_000_000;
/** Objects with more keys are slow to parse. */
const MAX_OBJECT_KEYS = 20_000;
/** The nesting limit, which exceeds the depth of any API object plus its envelope. */
const MAX_DEPTH = 280;
/** The depth of the format's own objects. User payloads are nested below it. */
const FORMAT_DEPTH = 6;
const MAX_FORMAT_KEYS = 16;

const NEW_LINE = 10;
const SPACE = 32;
const QUOTE = 34;
const COMMA = 44;
const COLON = 58;
const OPEN_LIST = 91;
const CLOSE_LIST = 93;
const OPEN_OBJECT = 123;
const CLOSE_OBJECT = 125;

/** Parses JSON. An error completes the sentence "not a valid saved session: …". */
export function readJson(text: string): Result<unknown, string> {
  if (text.length > MAX_FILE_BYTES) return err(`it is larger than ${MAX_FILE_BYTES / 1024 / 1024} MB`);
  const plain = unwrap(text);
  if (plain === undefined) return err("it was saved as UTF-16 and read as UTF-8; save it as UTF-8");
  if (plain === "") return err("it is empty");
  // `writeSession` escapes U+FFFD, so a literal one means a decoding error.
  const lost = plain.indexOf("\uFFFD");
  if (lost >= 0) return err(`characters were lost, ${positionOf(plain, lost)}; save it as UTF-8`);
  const error = prescan(plain);
  if (error !== undefined) return err(error);
  try {
    const value: unknown = JSON.parse(plain);
    // Text copied from a program may be JSON inside a JSON string.
    return typeof value === "string" && value.startsWith("{") ? readJson(value) : ok(value);
  } catch {
    return err(syntaxErrorOf(plain));
  }
}

/** Strips a byte-order mark, whitespace and code fences. Returns undefined for unrecoverable UTF-16. */
function unwrap(text: string): string | undefined {
  const isUtf16 = text.startsWith("\uFFFD\uFFFD") || text.charCodeAt(0) === 0 || text.charCodeAt(1) === 0;
  const whole = isUtf16 ? recoverUtf16(text) : text;
  const plain = whole?.replace(/^(?:\uFEFF|ï»¿)/, "").trim();
  if (plain === undefined || !plain.startsWith("```")) return plain;
  return plain.slice(plain.indexOf("\n") + 1, plain.endsWith("```") ? -3 : undefined).trim();
}

/**
 * Recovers UTF-16 that was read as UTF-8, which has a zero beside every ASCII character. Returns undefined if the
 * text is not all ASCII.
 */
function recoverUtf16(text: string): string | undefined {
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
function prescan(text: string): string | undefined {
  const names: string[][] = [];
  /** The number of members still allowed in the container at each depth. */
  const remaining = [MAX_MEMBERS];
  let depth = 0;
  let members = 0;
  for (let i = 0; i < text.length; i++) {
    const character = text.charCodeAt(i);
    if (character === QUOTE) {
      const end = endOfString(text, i);
      if (end < 0) return "it is truncated inside a string";
      const own = depth <= FORMAT_DEPTH ? names[depth] : undefined;
      if (own !== undefined && isKey(text, end)) {
        const name = text.slice(i, end);
        if (own.includes(name)) return `duplicate key ${name}, ${positionOf(text, i)}`;
        if (own.length < MAX_FORMAT_KEYS) own.push(name);
      }
      i = end - 1;
    } else if (character === OPEN_OBJECT || character === OPEN_LIST) {
      if (++depth > MAX_DEPTH) return `it is nested too deeply, ${positionOf(text, i)}`;
      if (depth <= FORMAT_DEPTH) names[depth] = [];
      remaining[depth] = character === OPEN_OBJECT ? MAX_OBJECT_KEYS : MAX_MEMBERS;
      members++;
    } else if (character === CLOSE_OBJECT || character === CLOSE_LIST) depth--;
    else if (character === COMMA) {
      members++;
      if (--remaining[depth]! < 0)
        return `it has an object of more than ${MAX_OBJECT_KEYS} members, ${positionOf(text, i)}`;
    }
    if (members > MAX_MEMBERS) return `it has more than ${MAX_MEMBERS / 1e6} million members`;
  }
  return depth > 0 ? "it is truncated" : undefined;
}

/** True if the string that ends at `end` is an object key. */
function isKey(text: string, end: number): boolean {
  let next = end;
  while (text.charCodeAt(next) <= SPACE) next++;
  return text.charCodeAt(next) === COLON;
}

function positionOf(text: string, index: number): string {
  let line = 1;
  let start = 0;
  for (let i = 0; i < index; i++) {
    if (text.charCodeAt(i) !== NEW_LINE) continue;
    line++;
    start = i + 1;
  }
  return `in line ${line}, column ${index - start + 1}`;
}

function syntaxErrorOf(text: string): string {
  if (!/^[[{]/.test(text)) return `it is not JSON, but begins with ${JSON.stringify(text.slice(0, 20))}`;
  const quotes = /[“”„]/.test(text) ? "; an editor may have changed its quotes" : "";
  return `it is not JSON, ${positionOf(text, jsonErrorOffset(text))}${quotes}`;
}
