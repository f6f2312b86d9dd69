/** Encodes ASN.1 DER for keys, certificate requests and certificates. */

export type Bytes = readonly number[];

export const TAG = {
  integer: 0x02,
  bits: 0x03,
  octets: 0x04,
  null: 0x05,
  oid: 0x06,
  utf8: 0x0c,
  printable: 0x13,
  ia5: 0x16,
  utcTime: 0x17,
  time: 0x18,
  sequence: 0x30,
  set: 0x31,
  /** Context-specific tags. Constructed ones add 0x20. */
  context: 0x80,
  parts: 0xa0,
} as const;

const EMPTY: Bytes = [];

/** Encodes an element from its tag and concatenated content. */
export function element(tag: number, ...parts: readonly Bytes[]): Bytes {
  // `concat` is many times faster than `flat` and spreading, and kubectl encodes certificates on each run.
  const content = EMPTY.concat(...parts);
  const size: number[] = [];
  for (let left = content.length; left > 0; left >>= 8) size.unshift(left & 255);
  const head = content.length < 128 ? [content.length] : [128 | size.length, ...size];
  return [tag].concat(head, content);
}

export const sequence = (...parts: readonly Bytes[]): Bytes => element(TAG.sequence, ...parts);
export const octets = (...parts: readonly Bytes[]): Bytes => element(TAG.octets, ...parts);
export const bits = (...parts: readonly Bytes[]): Bytes => element(TAG.bits, [0], ...parts);
/** Encodes a non-negative INTEGER of any length. */
export const integer = (...bytes: Bytes): Bytes =>
  element(TAG.integer, (bytes[0] ?? 0) > 127 ? [0, ...bytes] : bytes);
export const NULL: Bytes = [TAG.null, 0];

/** Encodes an object identifier, e.g. `2.5.4.3` for the common name. */
export function oid(text: string): Bytes {
  const [first = 0, second = 0, ...rest] = text.split(".").map(Number);
  const bytes = [first * 40 + second, ...rest].flatMap((n) => {
    const digits = [n & 127];
    for (let left = Math.floor(n / 128); left > 0; left = Math.floor(left / 128)) {
      digits.unshift(128 | (left & 127));
    }
    return digits;
  });
  return element(TAG.oid, bytes);
}
