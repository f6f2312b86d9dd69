import { own } from "./own";

/** True for an object that is neither an array nor null. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns `value` if it is an array, or else an empty array. */
export function listIn(value: unknown): readonly unknown[] {
  const list: unknown[] = Array.isArray(value) ? value : [];
  return list;
}

/** Returns the strings in an array; empty for a non-array. */
export const textsIn = (value: unknown): readonly string[] =>
  listIn(value).filter((item) => typeof item === "string");

/** Returns the records in an array; empty for a non-array. */
export const recordsIn = (value: unknown): readonly Record<string, unknown>[] =>
  Array.isArray(value) ? value.filter(isRecord) : [];

/** Returns a string property, or `""` if it is missing or not a string. */
export function textIn(record: unknown, name: string): string {
  const text = isRecord(record) ? record[name] : undefined;
  return typeof text === "string" ? text : "";
}

/** Returns the value at a dotted path such as `spec.image`. */
export const at = (value: unknown, path: string): unknown =>
  path.split(".").reduce<unknown>((from, key) => (isRecord(from) ? own(from, key) : undefined), value);

/** All strings in a value, recursively. */
export function stringsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return Array.isArray(value) || isRecord(value) ? Object.values(value).flatMap(stringsIn) : [];
}
