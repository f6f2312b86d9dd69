/** Unpacks what gzip has packed. */
import { Gunzip, Inflate } from "fflate";

/** A piece may unpack to a thousand times its size before it is counted. */
const PIECE = 32 * 1024;
/** Head and end take so many bytes. */
const FRAME = 18;

export interface Gunzipped {
  readonly bytes: Uint8Array;
  /** False: the end is missing, or something is broken; what came before is there. */
  readonly isWhole: boolean;
}

class TooMuch extends Error {}

/** undefined: it is more than `most` bytes once it is unpacked. */
export function gunzip(packed: Uint8Array, most: number): Gunzipped | undefined {
  const found = unpack(Gunzip, packed, most);
  return found && { ...found, isWhole: found.isWhole && packed.length > FRAME };
}

/** The same without gzip's head and end, as zip packs. */
export const inflate = (packed: Uint8Array, most: number): Gunzipped | undefined =>
  unpack(Inflate, packed, most);

function unpack(
  Stream: typeof Gunzip | typeof Inflate,
  packed: Uint8Array,
  most: number,
): Gunzipped | undefined {
  const chunks: Uint8Array[] = [];
  let size = 0;
  let isWhole = false;
  const stream = new Stream((chunk, isLast) => {
    chunks.push(chunk);
    size += chunk.length;
    if (size > most) throw new TooMuch();
    isWhole ||= isLast;
  });
  try {
    for (let at = 0; at < packed.length; at += PIECE)
      stream.push(packed.subarray(at, at + PIECE), at + PIECE >= packed.length);
  } catch (e) {
    if (e instanceof TooMuch) return undefined;
    isWhole = false;
  }
  const bytes = new Uint8Array(size);
  let at = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return { bytes, isWhole };
}
