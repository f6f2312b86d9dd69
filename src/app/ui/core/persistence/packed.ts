/** Encodes text for URLs with deflate and base64url. */
import { decodeLeniently, encodeBase64Url } from "../../../../shared/encoding/base64";

/** Longer links are cut off by mail programs and chats. */
export const MAX_LINK_LENGTH = 8000;
const TRUNCATED_MESSAGE = "This link is incomplete: part of it was cut off.";

async function transform(bytes: Uint8Array, by: TransformStream, maxBytes = Infinity): Promise<Uint8Array> {
  const stream = new Blob([bytes as Uint8Array<ArrayBuffer>]).stream().pipeThrough(by);
  const reader = (stream as ReadableStream<Uint8Array>).getReader();
  const parts: Uint8Array[] = [];
  let size = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    size += value.length;
    if (size > maxBytes) {
      await reader.cancel();
      throw new RangeError(`This link unpacks to more than ${maxBytes / 1024 / 1024} MB.`);
    }
    parts.push(value);
  }
  return new Uint8Array(await new Blob(parts as Uint8Array<ArrayBuffer>[]).arrayBuffer());
}

export async function pack(text: string): Promise<string> {
  const bytes = await transform(new TextEncoder().encode(text), new CompressionStream("deflate-raw"));
  return encodeBase64Url(bytes);
}

/** Limits the output to `maxBytes`, since it can be far larger than the input. Rejects with a user-facing message. */
export async function unpack(data: string, maxBytes: number): Promise<string> {
  // Mail programs wrap long links.
  const bytes = decodeLeniently(data.replaceAll(/\s/g, ""));
  if (bytes === undefined) throw new Error(TRUNCATED_MESSAGE);
  try {
    const unpacked = await transform(bytes, new DecompressionStream("deflate-raw"), maxBytes);
    return new TextDecoder("utf-8", { fatal: true }).decode(unpacked);
  } catch (error) {
    if (error instanceof RangeError) throw error;
    throw new Error(TRUNCATED_MESSAGE, { cause: error });
  }
}
