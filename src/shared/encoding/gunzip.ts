/** Decompresses gzip and DEFLATE data, with a size limit. */
import { Gunzip, Inflate } from "fflate";

/** Small, because a chunk can expand a thousandfold before the limit is checked. */
const CHUNK_SIZE = 32 * 1024;
/** Bytes in the gzip header and trailer. */
const GZIP_OVERHEAD = 18;

export interface Gunzipped {
  readonly bytes: Uint8Array;
  /** False if the input is truncated or corrupt. `bytes` then holds the output up to that point. */
  readonly isWhole: boolean;
}

class SizeLimitError extends Error {}

/** Returns undefined if the output exceeds `maxBytes`. */
export function gunzip(packed: Uint8Array, maxBytes: number): Gunzipped | undefined {
  const found = unpack(Gunzip, packed, maxBytes);
  return found && { ...found, isWhole: found.isWhole && packed.length > GZIP_OVERHEAD };
}

/** Like `gunzip`, for the raw DEFLATE data in zip files. */
export const inflate = (packed: Uint8Array, maxBytes: number): Gunzipped | undefined =>
  unpack(Inflate, packed, maxBytes);

function unpack(
  Stream: typeof Gunzip | typeof Inflate,
  packed: Uint8Array,
  maxBytes: number,
): Gunzipped | undefined {
  const chunks: Uint8Array[] = [];
  let size = 0;
  let isWhole = false;
  const stream = new Stream((chunk, isLast) => {
    chunks.push(chunk);
    size += chunk.length;
    if (size > maxBytes) throw new SizeLimitError();
    isWhole ||= isLast;
  });
  try {
    for (let at = 0; at < packed.length; at += CHUNK_SIZE)
      stream.push(packed.subarray(at, at + CHUNK_SIZE), at + CHUNK_SIZE >= packed.length);
  } catch (e) {
    if (e instanceof SizeLimitError) return undefined;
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
