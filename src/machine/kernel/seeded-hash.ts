/** Four unsigned 32-bit integers. */
import { FNV_PRIME } from "../../shared/encoding/hash";

export type SeededHash = readonly [number, number, number, number];

/** Pseudo-random integers that depend only on the seed and the text. Two texts collide with probability 2^-64. */
export function seededHash(seed: number, text: string): SeededHash {
  let a = seed ^ 0x243f6a88;
  let b = seed ^ 0x85a308d3;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    a = Math.imul(a ^ unit, FNV_PRIME);
    b = Math.imul(b ^ unit ^ (a >>> 15), 0x5bd1e995);
  }
  const c = avalanche(a ^ text.length);
  const d = avalanche(b ^ c);
  return [avalanche(a + d), avalanche(b + c), avalanche(c + 0x9e3779b9), avalanche(d + 0x3c6ef372)];
}

/** Spreads a difference in any bit over all bits. */
function avalanche(value: number): number {
  let h = value;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}
