/** Fast non-cryptographic hashes that are identical on every engine. */

/** The FNV-1a offset basis and prime. */
export const FNV_START = 0x811c9dc5;
export const FNV_PRIME = 0x01000193;

/** Continues an FNV-1a hash over the UTF-16 code units of `text`. Returns a signed 32-bit integer. */
export function mixText(hash: number, text: string): number {
  let h = hash;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), FNV_PRIME);
  return h;
}

/** Returns two independent hashes of `text`. */
export function twoHashes(text: string): readonly [number, number] {
  let other = FNV_PRIME;
  for (let i = 0; i < text.length; i++) other = Math.imul(other ^ text.charCodeAt(i), 0x5bd1e995);
  return [mixText(FNV_START, text), other];
}

/** The 8 hexadecimal digits of a 32-bit integer, signed or not. */
export function hex8(n: number): string {
  return (n >>> 0).toString(16).padStart(8, "0");
}

/** A stand-in for a content digest, with eight hex digits per round. */
export function longHash(text: string, rounds: number): string {
  let out = "";
  for (let round = 1; round <= rounds; round++) {
    let h = mixText(FNV_START ^ Math.imul(round, 0x9e3779b9), text);
    h = Math.imul(h ^ (h >>> 15), 0x85ebca6b);
    out += hex8(h ^ (h >>> 13));
  }
  return out;
}
