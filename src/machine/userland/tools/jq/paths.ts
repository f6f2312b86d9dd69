/** Gets, sets and deletes values by path. */
import { lengthOf, spend } from "../../../../shared/programs/work-budget";
import { isRecord } from "../../../../shared/data/record";
import { compare, JqError, payForFields, shown, typeOf, visit, type Dict } from "./values";

/** A path component: a key, an index or a slice. */
export type Step = string | number | { readonly start: number | null; readonly end: number | null };
export type Path = readonly Step[];

function rangeOf(step: Exclude<Step, string | number>, length: number): readonly [number, number] {
  const at = (n: number | null, none: number): number => {
    if (n === null) return none;
    const whole = none === 0 ? Math.floor(n) : Math.ceil(n);
    return Math.max(0, Math.min(length, whole < 0 ? length + whole : whole));
  };
  const start = at(step.start, 0);
  return [start, Math.max(start, at(step.end, length))];
}

/** Returns `value[step]`. @throws JqError if the value cannot be indexed by `step` */
export function get(value: unknown, step: unknown): unknown {
  if (value === null || value === undefined) {
    if (step === null || ["string", "number", "object"].includes(typeof step)) return null;
  } else if (typeof step === "string" && isRecord(value))
    return Object.hasOwn(value, step) ? value[step] : null;
  else if (typeof step === "number" && Array.isArray(value)) {
    const at = Math.floor(step);
    return (value as unknown[])[at < 0 ? value.length + at : at] ?? null;
  } else if (isRecord(step) && (Array.isArray(value) || typeof value === "string")) {
    const part = value.slice(...rangeOf(step as { start: number | null; end: number | null }, value.length));
    if (Array.isArray(part)) spend(part.length >> 1);
    return part;
  } else if (Array.isArray(step) && Array.isArray(value)) return indexes(value, step);
  throw new JqError(
    `Cannot index ${typeOf(value)} with ${typeof step === "string" ? JSON.stringify(step) : typeOf(step)}`,
  );
}

export function indexes(value: readonly unknown[], part: readonly unknown[]): number[] {
  if (part.length === 0) return [];
  return value.flatMap((_, i) =>
    part.every((p, j) => i + j < value.length && compare(value[i + j], p) === 0) ? [i] : [],
  );
}

export const getPath = (value: unknown, path: Path): unknown =>
  path.reduce<unknown>(
    (inner, step) => (inner === null || inner === undefined ? null : get(inner, step)),
    value,
  );

const LONGEST_LIST = 1_000_000;

/** Returns a copy of the value with the element at `path` updated. */
export function setPath(value: unknown, path: Path, change: (old: unknown) => unknown): unknown {
  visit(path.length, 4 + (lengthOf(value) >> 3));
  const [step, ...rest] = path;
  if (step === undefined) return change(value);
  const fresh = setPath(get(value, step), rest, change);
  if (typeof step === "string") return withKey((value ?? {}) as Dict, step, fresh);
  const list = [...((value ?? []) as unknown[])];
  if (typeof step === "object") {
    if (!Array.isArray(fresh)) throw new JqError("A slice of an array can only be assigned another array");
    spend(4 * (list.length + fresh.length));
    const [start, end] = rangeOf(step, list.length);
    return [...list.slice(0, start), ...(fresh as unknown[]), ...list.slice(end)];
  }
  const at = step < 0 ? list.length + step : Math.floor(step);
  if (at < 0) throw new JqError("Out of bounds negative array index");
  if (at > LONGEST_LIST) throw new JqError("Array index too large");
  spend(at > list.length ? at - list.length : 0);
  while (list.length < at) list.push(null);
  list[at] = fresh;
  return list;
}

/** Returns a copy of the object with a key set. Any key name is safe. */
export function withKey(object: Dict, key: string, value: unknown): Dict {
  payForFields(object);
  const copy = { ...object };
  if (key === "__proto__")
    Object.defineProperty(copy, key, { value, enumerable: true, configurable: true, writable: true });
  else copy[key] = value;
  return copy;
}

/** Returns a copy of the value with the paths deleted. */
export function deletePaths(value: unknown, paths: readonly Path[]): unknown {
  // Delete in reverse order so that the remaining indexes stay valid.
  return [...paths].sort((a, b) => compare(b, a)).reduce<unknown>(deletePath, value);
}

function deletePath(value: unknown, path: Path): unknown {
  visit(path.length, 4 + (lengthOf(value) >> 1));
  const [step, ...rest] = path;
  if (step === undefined || value === null || value === undefined) return null;
  if (rest.length > 0) {
    const inner = get(value, step);
    return inner === null ? value : setPath(value, [step], () => deletePath(inner, rest));
  }
  if (typeof step === "string" && isRecord(value)) {
    payForFields(value);
    const { [step]: _gone, ...others } = value;
    return others;
  }
  if (!Array.isArray(value) || typeof step === "string")
    throw new JqError(
      `Cannot delete field at ${typeof step === "string" ? "object" : "array"} index of ${shown(value)}`,
    );
  const [start, end] =
    typeof step === "number"
      ? [step < 0 ? value.length + step : step, (step < 0 ? value.length + step : step) + 1]
      : rangeOf(step, value.length);
  return value.filter((_, i) => i < start || i >= end);
}
