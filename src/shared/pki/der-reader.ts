/** Parses ASN.1 DER. */
import { TAG, type Bytes } from "./der";

export interface Element {
  readonly tag: number;
  readonly content: Bytes;
  /** The full encoding, including tag and length. */
  readonly whole: Bytes;
}

/** Thrown for invalid DER. */
export class Malformed extends Error {}

/** Parses consecutive elements. */
export function elementsIn(bytes: Bytes): Element[] {
  const found: Element[] = [];
  for (let at = 0; at < bytes.length;) {
    const start = at;
    const tag = bytes[at++]!;
    let length = bytes[at++] ?? NaN;
    if (length > 127) {
      const digits = length & 127;
      length = digits > 4 ? NaN : 0;
      for (let i = 0; i < digits; i++) length = length * 256 + (bytes[at++] ?? NaN);
    }
    // The negated comparison also catches NaN.
    if (!(at + length <= bytes.length)) throw new Malformed("an element is longer than what holds it");
    found.push({ tag, content: bytes.slice(at, at + length), whole: bytes.slice(start, at + length) });
    at += length;
  }
  return found;
}

/** Returns the children of an element, which must have this tag. */
export function partsOf(element: Element | undefined, tag: number = TAG.sequence): Element[] {
  return elementsIn(contentOf(element, tag));
}

export function contentOf(element: Element | undefined, tag: number): Bytes {
  if (element?.tag !== tag) throw new Malformed(`an element with tag ${tag} is missing`);
  return element.content;
}

/** The bytes of a BIT STRING, without the leading count of unused bits. */
export const bitsOf = (element: Element | undefined): Bytes => contentOf(element, TAG.bits).slice(1);

export function oidOf(element: Element | undefined): string {
  const numbers: number[] = [];
  let n = 0;
  for (const byte of contentOf(element, TAG.oid)) {
    n = n * 128 + (byte & 127);
    if (byte > 127) continue;
    numbers.push(n);
    n = 0;
  }
  const [first = 0, ...rest] = numbers;
  const root = Math.min(2, Math.floor(first / 40));
  return [root, first - root * 40, ...rest].join(".");
}
