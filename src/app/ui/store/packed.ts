/** Encodes text for URLs with deflate and base64url. */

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
      throw new Error(`This link unpacks to more than ${maxBytes / 1024 / 1024} MB.`);
    }
    parts.push(value);
  }
  return new Uint8Array(await new Blob(parts as Uint8Array<ArrayBuffer>[]).arrayBuffer());
}

function toBase64Url(bytes: Uint8Array): string {
  let text = "";
  for (const byte of bytes) text += String.fromCodePoint(byte);
  return btoa(text).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

function fromBase64Url(text: string): Uint8Array {
  const bytes = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  return Uint8Array.from(bytes, (char) => char.codePointAt(0) ?? 0);
}

export const pack = async (text: string): Promise<string> =>
  toBase64Url(await transform(new TextEncoder().encode(text), new CompressionStream("deflate-raw")));

/** Limits the output to `maxBytes`, since it can be far larger than the input. Rejects with a user-facing message. */
export async function unpack(data: string, maxBytes: number): Promise<string> {
  let bytes: Uint8Array;
  try {
    bytes = fromBase64Url(data);
  } catch {
    throw new Error(TRUNCATED_MESSAGE);
  }
  try {
    const unpacked = await transform(bytes, new DecompressionStream("deflate-raw"), maxBytes);
    return new TextDecoder("utf-8", { fatal: true }).decode(unpacked);
  } catch (error) {
    if (error instanceof Error && error.message.startsWith("This link")) throw error;
    throw new Error(TRUNCATED_MESSAGE, { cause: error });
  }
}
