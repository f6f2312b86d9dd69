/** Base64 and base64url. The simulation has no `btoa`, and the supported browsers have no `Uint8Array.toBase64`. */
import { textOfUnits } from "./code-units";

const codesOf = (text: string): number[] =>
  Array.from({ length: text.length }, (_, at) => text.charCodeAt(at));

const DIGITS = codesOf("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/");
/** Digit values by character code, for both alphabets; -1 if invalid. */
const VALUES = new Int8Array(128).fill(-1);
for (const [value, code] of DIGITS.entries()) VALUES[code] = value;
VALUES["-".charCodeAt(0)] = 62;
VALUES["_".charCodeAt(0)] = 63;

/** Encodes a string as UTF-8. */
export function utf8(text: string): number[] {
  const bytes: number[] = [];
  for (const c of text) {
    const code = c.codePointAt(0)!;
    if (code < 0x80) bytes.push(code);
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 63));
    else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
    else {
      bytes.push(
        0xf0 | (code >> 18),
        0x80 | ((code >> 12) & 63),
        0x80 | ((code >> 6) & 63),
        0x80 | (code & 63),
      );
    }
  }
  return bytes;
}

/** Encodes a string as padded base64. */
export const encodeBase64 = (text: string): string => encodeBytes(utf8(text));

export function encodeBytes(bytes: ArrayLike<number>): string {
  const { length } = bytes;
  const codes = new Uint8Array(Math.ceil(length / 3) * 4);
  for (let from = 0, to = 0; from < length; from += 3) {
    const bits = (bytes[from]! << 16) | ((bytes[from + 1] ?? 0) << 8) | (bytes[from + 2] ?? 0);
    for (let shift = 18; shift >= 0; shift -= 6) codes[to++] = DIGITS[(bits >> shift) & 63]!;
  }
  return textOfUnits(codes.fill("=".charCodeAt(0), Math.ceil((length * 4) / 3)));
}

/** Encodes bytes, or text with one byte per character, as base64url without padding. */
export const encodeBase64Url = (data: string | ArrayLike<number>): string =>
  encodeBytes(typeof data === "string" ? codesOf(data) : data)
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

/** Decodes base64 to a string; undefined if the base64 or UTF-8 is invalid. */
export function decodeBase64(text: string): string | undefined {
  const bytes = decodeBytes(text);
  return bytes === undefined ? undefined : fromUtf8(bytes);
}

/** Decodes UTF-8; undefined if invalid. */
export function fromUtf8(bytes: readonly number[]): string | undefined {
  let escaped = "";
  for (const byte of bytes) escaped += `%${byte.toString(16).padStart(2, "0")}`;
  try {
    return decodeURIComponent(escaped);
  } catch {
    return undefined;
  }
}

/** Decodes either alphabet, with or without padding; undefined if invalid. */
export function decodeLeniently(text: string): Uint8Array<ArrayBuffer> | undefined {
  const padding = text.indexOf("=");
  const end = padding < 0 ? text.length : padding;
  const bytes = new Uint8Array(Math.floor(end * 0.75));
  for (let from = 0, to = 0, bits = 0; from < end; from++) {
    const value = VALUES[text.charCodeAt(from)] ?? -1;
    if (value < 0) return undefined;
    bits = (bits << 6) | value;
    // Each digit but the first of four completes a byte.
    if (from & 3) bytes[to++] = bits >> (6 - 2 * (from & 3));
  }
  return bytes;
}

/** Decodes only the standard alphabet with its padding, as Go does; undefined if invalid. */
export function decodeBytes(text: string): number[] | undefined {
  const isStandard = text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text);
  return isStandard ? [...decodeLeniently(text)!] : undefined;
}

/** Decodes leniently, to text with one byte per character. */
export function decodeBase64Url(text: string): string | undefined {
  const bytes = decodeLeniently(text);
  return bytes && textOfUnits(bytes);
}
