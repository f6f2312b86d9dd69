import { hex8, twoHashes } from "../../../shared/encoding/hash";

/** A short digest of a text, for ETags and the hashes of documents: 16 hexadecimal digits. Not for secrets. */
export function digest(text: string): string {
  return twoHashes(text).map(hex8).join("").toUpperCase();
}
