/**
 * Server-generated names and uids.
 *
 * They look random, but derive from the seed, the object's storage key, and the number of earlier objects at that
 * key. So they are stable across otherwise different runs, and a recreated object gets new ones.
 */
import { cutPrefix, generateName, nthSuffix } from "../api/notation/names";
import type { Kernel } from "../kernel/kernel";
import { seededHash, type SeededHash } from "../kernel/seeded-hash";

/** Two hexadecimal digits of every byte. */
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

/** The name of a new object with this `generateName`; `collection`: the key of its kind and namespace. */
export function nameFrom(kernel: Kernel, collection: string, prefix: string, dryRun: boolean): string {
  const cut = cutPrefix(prefix);
  const key = `${collection}${cut}*`;
  // A dry run shows a name that the next object will not have, and counts for nothing.
  const n = dryRun ? kernel.tally.of(key) : kernel.tally.add(key);
  return generateName(cut, nthSuffix(seededHash(kernel.seed, dryRun ? `${key}?` : key), n));
}

/** The uid of an object whose name nobody had before, and nobody will have again. */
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

/** The form of a version 4 UUID. */
export function uuid([a, second, third, d]: SeededHash): string {
  const b = (second & 0xffff0fff) | 0x4000;
  const c = (third & 0x3fffffff) | 0x80000000;
  // Joined, it is one text; added up, it would be a tree of its parts for as long as its object lasts.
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
