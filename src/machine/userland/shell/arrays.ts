/** Indexed and associative (`declare -A`) bash arrays. Immutable, so that subshells can share them. */
import { FNV_PRIME, FNV_START } from "../../../shared/encoding/hash";
import { utf8 } from "../../../shared/encoding/base64";
import type { PlaceOf } from "../../shell/arithmetic";

export type ShellArray = readonly (string | undefined)[] | ReadonlyMap<string, string>;

const MAX_ITEMS = 10_000;
/** The bucket count of bash's hash table. */
const BUCKETS = 1024;

export const isByName = (array: ShellArray | undefined): array is ReadonlyMap<string, string> =>
  array instanceof Map;

/** Returns entries in bash's iteration order, which is hash order for associative arrays. */
export function itemsOf(array: ShellArray): readonly (readonly [string, string])[] {
  if (!isByName(array)) return array.flatMap((value, i) => (value === undefined ? [] : [[String(i), value]]));
  const placed = [...array].map((item) => ({ item, bucket: bucketOf(item[0]) }));
  return placed
    .reverse()
    .sort((a, b) => a.bucket - b.bucket)
    .map(({ item }) => item);
}

export const valuesIn = (array: ShellArray): readonly string[] =>
  isByName(array) ? itemsOf(array).map(([, value]) => value) : array.filter((value) => value !== undefined);

const bucketOf = (name: string): number =>
  utf8(name).reduce((hash, byte) => Math.imul(hash, FNV_PRIME) ^ byte, FNV_START) & (BUCKETS - 1);

export const itemOf = (array: ShellArray, index: string, placeOf: PlaceOf): string | undefined =>
  isByName(array) ? array.get(index) : array.at(placeOf(index));

/** Returns a copy with one element set or removed, or undefined if the subscript is invalid. */
export function withItem(
  array: ShellArray,
  index: string,
  value: string | undefined,
  placeOf: PlaceOf,
): ShellArray | undefined {
  if (isByName(array)) {
    const named = new Map(array);
    if (value === undefined) named.delete(index);
    else named.set(index, value);
    return named.size > MAX_ITEMS ? undefined : named;
  }
  const subscript = placeOf(index);
  const place = subscript < 0 ? array.length + subscript : subscript;
  if (!(place >= 0 && place <= MAX_ITEMS)) return undefined;
  const values = [...array];
  while (values.length < place) values.push(undefined);
  values[place] = value;
  while (values.length > 0 && values.at(-1) === undefined) values.pop();
  return values;
}
