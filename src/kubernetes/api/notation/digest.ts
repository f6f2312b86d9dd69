import { hex8, twoHashes } from "../../../shared/encoding/hash";

/** A non-cryptographic digest of 16 hex digits, for ETags and document hashes. */
export function digest(text: string): string {
  return twoHashes(text).map(hex8).join("").toUpperCase();
}
