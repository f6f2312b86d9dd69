import { decodeBytes } from "../encoding/base64";
import type { Bytes } from "./der";
import { Malformed } from "./der-reader";

/** Finds the first PEM block with one of the labels, ignoring surrounding text. */
export function findBlock(
  text: string,
  ...labels: readonly string[]
): { readonly label: string; readonly bytes: Bytes } | undefined {
  const blocks = text.matchAll(/-----BEGIN ([A-Z0-9 ]+)-----\s*([A-Za-z0-9+/=\s]*)-----END \1-----/g);
  for (const [, label = "", data = ""] of blocks) {
    if (!labels.includes(label)) continue;
    const bytes = decodeBytes(data.replaceAll(/\s/g, ""));
    if (bytes !== undefined) return { label, bytes };
  }
  return undefined;
}

/** Parses the first matching block with `read`; undefined if it is missing or malformed. */
export function readBlock<T>(
  text: string,
  labels: readonly string[],
  read: (bytes: Bytes, label: string) => T,
): T | undefined {
  const found = findBlock(text, ...labels);
  if (found === undefined) return undefined;
  try {
    return read(found.bytes, found.label);
  } catch (error) {
    if (error instanceof Malformed) return undefined;
    throw error;
  }
}
