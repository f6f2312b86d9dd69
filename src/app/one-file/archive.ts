/** Reads the files that `.config/one-file.mjs` has packed: a line for each, with its name and its gzip in base64. */
import { decodeLeniently } from "../../shared/encoding/base64";

/** Base64 by file name. */
export type Archive = ReadonlyMap<string, string>;

export class DamagedFileError extends Error {}

export function readArchive(text: string): Archive {
  return new Map(
    text.split("\n").map((line): [string, string] => {
      const space = line.indexOf(" ");
      return [line.slice(0, space), line.slice(space + 1)];
    }),
  );
}

/** The archive has no folders. */
export const nameOf = (address: string): string => address.slice(address.lastIndexOf("/") + 1);

/** Rejects for a missing entry, and for one whose checksum is wrong. */
export async function unpack(base64 = ""): Promise<ArrayBuffer> {
  try {
    // Invalid base64 gives no bytes, which are no gzip either. WebKit's workers could not read a Blob's stream.
    const packed = new Response(decodeLeniently(base64) ?? "").body;
    return await new Response(packed?.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  } catch (cause) {
    throw new DamagedFileError("this copy of kubarium.html is damaged", { cause });
  }
}

export const unpackText = async (base64: string | undefined): Promise<string> =>
  new TextDecoder().decode(await unpack(base64));
