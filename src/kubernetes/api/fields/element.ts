/**
 * Path elements in FieldsV1 notation (structured-merge-diff `fieldpath/serialize-pe.go`): `f:name` is a field,
 * `k:{"name":"web"}` a map list item, `v:"a"` a set item, and `i:3` an index.
 */
import { compareText } from "../../../shared/text/compare";
import { readJson } from "../../../shared/data/read-json";
import { isRecord } from "../../../shared/data/record";
import { memoize } from "../../../shared/data/memoize";

/** The ordered key fields of a list item. */
type KeyFields = Readonly<Record<string, unknown>>;

/** The cache size. Field names number a few hundred, but label and annotation keys are unbounded. */
const REMEMBERED = 4096;

export const fieldElement: (name: string) => string = memoize(REMEMBERED, (name) => `f:${name}`);

export function valueElement(value: unknown): string {
  return `v:${JSON.stringify(sortedValue(value))}`;
}

/**
 * Defaults for omitted list keys (`x-kubernetes-list-map-keys` with a `default`). Only container and Service ports have
 * one.
 */
const KEY_DEFAULTS: Readonly<Record<string, string>> = { protocol: "TCP" };

/** Fast path for the common single string key, such as a condition's `type` or a container's `name`. */
const namedBy = memoize(REMEMBERED, (key: string) =>
  memoize(REMEMBERED, (name: string) => `k:${JSON.stringify({ [key]: name })}`),
);

/** The path element of a map list item; undefined if it has none of the keys. `keys` must be sorted. */
export function keyElement(item: unknown, keys: readonly string[]): string | undefined {
  if (typeof item !== "object" || item === null) return undefined;
  const fields = item as KeyFields;
  const [only = ""] = keys;
  const name = fields[only];
  if (keys.length === 1 && typeof name === "string") return namedBy(only)(name);
  let text = "";
  for (const key of keys) {
    const value = fields[key] ?? KEY_DEFAULTS[key];
    if (value === undefined) continue;
    text += `${text === "" ? "" : ","}${JSON.stringify(key)}:${JSON.stringify(sortedValue(value))}`;
  }
  return text === "" ? undefined : `k:{${text}}`;
}

/** Normalizes a path element's whitespace and key order; undefined if invalid. */
export function canonicalElement(text: string): string | undefined {
  const rest = text.slice(2);
  switch (text.slice(0, 2)) {
    case "f:":
      return text;
    case "k:": {
      const key = readJson(rest);
      if (!isRecord(key)) return undefined;
      return `k:${JSON.stringify(sortedValue(key))}`;
    }
    case "v:": {
      const value = readJson(rest);
      return value === undefined ? undefined : valueElement(value);
    }
    case "i:":
      return /^-?\d{1,15}$/.test(rest) ? `i:${Number(rest)}` : undefined;
    default:
      return undefined;
  }
}

/** Recursively sorts object keys. */
function sortedValue(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(sortedValue);
  const fields = value as KeyFields;
  const sorted: Record<string, unknown> = {};
  for (const name of Object.keys(fields).sort(compareText)) sorted[name] = sortedValue(fields[name]);
  return sorted;
}

const KINDS = "fkvi";

/** The order of elements in FieldsV1: members, keys, values, indexes; numbers by value (`PathElement.Compare`). */
export function compareElements(a: string, b: string): number {
  if (a === b) return 0;
  const kind = a.charAt(0);
  if (kind !== b.charAt(0)) return KINDS.indexOf(kind) - KINDS.indexOf(b.charAt(0));
  if (kind === "f") return compareText(a, b);
  return compareValues(parsedElement(a), parsedElement(b));
}

/** Parses a `k:` or `v:` element. An object is flattened to alternating names and values. */
const parsedElement = memoize(REMEMBERED, (element: string): unknown => {
  const value = JSON.parse(element.slice(2)) as unknown;
  return element.startsWith("k") ? Object.entries(value as object).flat() : value;
});

/** Orders numbers, strings, booleans, lists, then objects (`value.Compare`). */
function rank(value: unknown): number {
  switch (typeof value) {
    case "number":
      return 0;
    case "string":
      return 1;
    case "boolean":
      return 2;
    default:
      if (Array.isArray(value)) return 3;
      return value === null ? 5 : 4;
  }
}

function compareValues(a: unknown, b: unknown): number {
  const ranks = rank(a) - rank(b);
  if (ranks !== 0) return ranks;
  if (typeof a === "number") return a - (b as number);
  if (typeof a === "string") return compareText(a, b as string);
  if (typeof a === "boolean") return Number(a) - Number(b);
  if (a === null) return 0;
  const left = Array.isArray(a) ? (a as unknown[]) : Object.entries(a as object).flat();
  const right = Array.isArray(b) ? (b as unknown[]) : Object.entries(b as object).flat();
  for (let i = 0; i < left.length && i < right.length; i++) {
    const order = compareValues(left[i], right[i]);
    if (order !== 0) return order;
  }
  return left.length - right.length;
}

/** Formats an element for error messages: `.name`, `[name="web"]`, `[="a"]`, `[3]`. */
export function describeElement(element: string): string {
  const rest = element.slice(2);
  switch (element.charAt(0)) {
    case "f":
      return `.${rest}`;
    case "k": {
      const fields = Object.entries(JSON.parse(rest) as KeyFields);
      return `[${fields.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(",")}]`;
    }
    case "v":
      return `[=${rest}]`;
    default:
      return `[${rest}]`;
  }
}
