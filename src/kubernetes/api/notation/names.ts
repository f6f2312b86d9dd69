/** Generated names: random suffixes and pod template hashes. */
import { compareText } from "../../../shared/text/compare";
import { FNV_PRIME, FNV_START } from "../../../shared/encoding/hash";
import type { PodTemplateSpec } from "../types";

/** No vowels and no look-alikes (apimachinery `pkg/util/rand/rand.go`). */
const ALPHABET = "bcdfghjklmnpqrstvwxz2456789";
const SUFFIX_LENGTH = 5;
/** 27² and 27³: the number of two- and three-character strings. */
const TWO_CHARACTERS = 729;
const THREE_CHARACTERS = 19_683;
const GENERATED_MAX = 63;

/** Draws an integer in `[0, bound)`. */
export type IntegerSource = (bound: number) => number;

/** A random suffix, e.g. `x7k2b`. */
export function randomSuffix(nextInt: IntegerSource, length = SUFFIX_LENGTH): string {
  let made = "";
  for (let i = 0; i < length; i++) made += ALPHABET[nextInt(ALPHABET.length)]!;
  return made;
}

/** Appends five random characters to the prefix, which is truncated to fit a DNS label. */
export function generateName(prefix: string, nextInt: IntegerSource): string {
  return cutPrefix(prefix) + randomSuffix(nextInt);
}

/** Truncates a prefix so that the generated name fits a DNS label. */
export function cutPrefix(prefix: string): string {
  return prefix.slice(0, GENERATED_MAX - SUFFIX_LENGTH);
}

/**
 * The source for the `n`-th suffix in a pseudorandom permutation of all suffixes, keyed by unsigned 32-bit integers.
 */
export function nthSuffix(keys: readonly number[], n: number): IntegerSource {
  let high = Math.floor(n / THREE_CHARACTERS) % TWO_CHARACTERS;
  let low = n % THREE_CHARACTERS;
  // A Feistel network: each step is invertible, so there are no collisions.
  for (const key of keys) {
    low = (low + stirred(high, key)) % THREE_CHARACTERS;
    high = (high + stirred(low, key)) % TWO_CHARACTERS;
  }
  let rest = high * THREE_CHARACTERS + low;
  return (bound) => {
    const digit = rest % bound;
    rest = Math.floor(rest / bound);
    return digit;
  };
}

function stirred(value: number, key: number): number {
  const h = Math.imul(value ^ key, 0x9e3779b1);
  return Math.imul(h ^ (h >>> 15), 0x85ebca6b) >>> 7;
}

/** Maps digits to the vowel-free alphabet, to avoid forming words (`rand.SafeEncodeString`). */
function safeEncode(text: string): string {
  let made = "";
  for (let i = 0; i < text.length; i++) made += ALPHABET[text.charCodeAt(i) % ALPHABET.length]!;
  return made;
}

/** FNV-1a over a text's UTF-16 units, low byte first where the high one is not zero; an unsigned 32-bit integer. */
function fnv1a(hash: number, text: string): number {
  let h = hash;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    h = Math.imul(h ^ (unit & 0xff), FNV_PRIME);
    if (unit > 0xff) h = Math.imul(h ^ (unit >>> 8), FNV_PRIME);
  }
  return h >>> 0;
}

const templateHashes = new WeakMap<PodTemplateSpec, string>();

/**
 * Computes the `pod-template-hash`, ignoring key order. Each `collisionCount` yields a different hash
 * (`pkg/controller/controller_utils.go` ComputeHash).
 */
export function podTemplateHash(template: PodTemplateSpec, collisionCount?: number): string {
  if (collisionCount === undefined) {
    const known = templateHashes.get(template);
    if (known !== undefined) return known;
  }
  let hash = hashValue(FNV_START, template);
  if (collisionCount !== undefined) hash = fnv1a(hash, `#${collisionCount}`);
  const made = safeEncode(String(hash));
  if (collisionCount === undefined) templateHashes.set(template, made);
  return made;
}

/** Hashes canonical JSON without building it: keys sorted, absent and null members left out. */
function hashValue(hash: number, value: unknown): number {
  if (typeof value !== "object" || value === null) return fnv1a(hash, `${typeof value}:${String(value)};`);
  if (Array.isArray(value)) {
    let h = fnv1a(hash, "[");
    for (const item of value) h = hashValue(h, item);
    return fnv1a(h, "]");
  }
  const record = value as Record<string, unknown>;
  let h = fnv1a(hash, "{");
  for (const key of Object.keys(record).sort(compareText)) {
    const member = record[key];
    if (member === undefined || member === null) continue;
    h = hashValue(fnv1a(h, `${key}=`), member);
  }
  return fnv1a(h, "}");
}
