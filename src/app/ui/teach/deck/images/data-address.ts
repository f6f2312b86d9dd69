/** Reads `data:` addresses without a request. */
import { decodeLeniently } from "../../../../../shared/encoding/base64";

/** Decoding this many digits takes a few milliseconds. */
const DIGITS_PER_TASK = 512 * 1024;

/** Throws if the address is damaged. */
export async function bytesOfAddress(address: string): Promise<Uint8Array<ArrayBuffer>> {
  const comma = address.indexOf(",");
  // A percent sign that begins no escape stands for itself, as in `width="100%"`.
  const content = address.slice(comma + 1).replaceAll(/(?:%[\da-f]{2})+/gi, decodeURIComponent);
  if (!/;\s*base64$/i.test(address.slice(0, comma))) return new TextEncoder().encode(content);
  const digits = content.replaceAll(/\s/g, "");
  const bytes = new Uint8Array(Math.ceil(digits.length * 0.75));
  let length = 0;
  for (let start = 0; start < digits.length; start += DIGITS_PER_TASK) {
    if (start > 0) await new Promise((resolve) => setTimeout(resolve));
    const part = decodeLeniently(digits.slice(start, start + DIGITS_PER_TASK));
    if (!part) throw new SyntaxError("invalid base64");
    bytes.set(part, length);
    length += part.length;
  }
  return bytes.subarray(0, length);
}

/** The size of the file in a base64 address. */
export const sizeOfAddress = (address: string): number =>
  Math.floor((address.length - address.indexOf(",") - 1) * 0.75) -
  (/=*$/.exec(address.slice(-2))?.[0].length ?? 0);
