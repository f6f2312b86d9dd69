/**
 * Server-generated names and uids.
 *
 * They look random, but derive from the seed, the object's storage key, and the number of earlier objects at that
 * key. So they are stable across otherwise different runs, and a recreated object gets new ones.
 */
import { cutPrefix, generateName, nthSuffix } from "../api/notation/names";
import type { Kernel } from "../../machine/kernel/kernel";
import { seededHash, type SeededHash } from "../../machine/kernel/seeded-hash";

/** Byte-to-hex lookup table. */
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** Generates a name from a `generateName` prefix. `collection` is the key of the kind and namespace. */
export function nameFrom(kernel: Kernel, collection: string, prefix: string, dryRun: boolean): string {
  const cut = cutPrefix(prefix);
  const key = `${collection}${cut}*`;
  // A dry run returns a throwaway name and does not advance the counter.
  const n = dryRun ? kernel.tally.of(key) : kernel.tally.add(key);
  return generateName(cut, nthSuffix(seededHash(kernel.seed, dryRun ? `${key}?` : key), n));
}

/** The UID for an object whose name is never reused. */
export function uidOfUnique(kernel: Kernel, key: string): string {
  return uuid(seededHash(kernel.seed, key));
}

/** The uid of the next object at a key. */
export function nextUid(kernel: Kernel, key: string): string {
  return uuid(seededHash(kernel.seed, `${key} ${kernel.tally.of(key)}`));
}

/** Records that a uid was used at a key, so that the next object there gets another. Idempotent. */
export function noteUid(kernel: Kernel, key: string, uid: string | undefined): void {
  if (uid === nextUid(kernel, key)) kernel.tally.add(key);
}

/** Formats a hash as a version 4 UUID. */
export function uuid([a, second, third, d]: SeededHash): string {
  const b = (second & 0xffff0fff) | 0x4000;
  const c = (third & 0x3fffffff) | 0x80000000;
  // join() yields a flat string. Concatenation would retain a rope for the object's lifetime.
  return [
    hex4(a >>> 16) + hex4(a),
    hex4(b >>> 16),
    hex4(b),
    hex4(c >>> 16),
    hex4(c) + hex4(d >>> 16) + hex4(d),
  ].join("-");
}

/** The low 16 bits. */
function hex4(n: number): string {
  return (HEX[(n >>> 8) & 255] as string) + (HEX[n & 255] as string);
}
