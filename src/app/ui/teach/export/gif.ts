/** Encodes a looping GIF of any length. The library holds all pixels until it ends, so it gets them in batches. */
import { Encoder } from "modern-gif";

export interface RawFrame {
  /** RGBA. */
  readonly data: Uint8ClampedArray<ArrayBuffer>;
  /** In milliseconds. */
  readonly delay: number;
}

type Bytes = Uint8Array<ArrayBuffer>;

/** About 55 MB at 1280×720. */
const BATCH_SIZE = 12;

// Offsets and flags of GIF89a.
const PALETTE_START = 13;
const PALETTE_END = PALETTE_START + 256 * 3;
/** A graphic control extension and an image descriptor, whose last byte has the flags. */
const FRAME_HEADER_LENGTH = 18;
const LOCAL_PALETTE_OF_256 = 0x87;
const TRAILER = 0x3b;

/** The frames of a GIF that does not loop, each with the file's palette as its own, for appending to another GIF. */
function* detachFrames(gif: Bytes): Generator<Bytes> {
  for (let start = PALETTE_END; start < gif.length - 1;) {
    const image = start + FRAME_HEADER_LENGTH;
    // After the LZW code size, each block starts with its length, and an empty one ends the image.
    let end = image + 1;
    while (gif[end]) end += 1 + (gif[end] ?? 0);
    yield Uint8Array.of(...gif.subarray(start, image - 1), LOCAL_PALETTE_OF_256);
    yield gif.subarray(PALETTE_START, PALETTE_END);
    start = end + 1;
    yield gif.subarray(image, start);
  }
}

export async function encodeFrames<T>(
  size: Readonly<Record<"width" | "height", number>>,
  frames: readonly T[],
  decode: (frame: T) => Promise<RawFrame>,
): Promise<Blob> {
  const parts: Bytes[] = [];
  for (let first = 0; first < frames.length; first += BATCH_SIZE) {
    const encoder = new Encoder({ ...size, looped: first === 0 });
    for (const frame of frames.slice(first, first + BATCH_SIZE)) await encoder.encode(await decode(frame));
    const gif = new Uint8Array(await encoder.flush());
    parts.push(...(first === 0 ? [gif.subarray(0, -1)] : detachFrames(gif)));
  }
  return new Blob([...parts, Uint8Array.of(TRAILER)], { type: "image/gif" });
}
