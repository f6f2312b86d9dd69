/** Rego built-ins (openpolicyagent.org, "Built-in Functions"). They return undefined for invalid arguments. */
import { milliValue, quantityProblem } from "../../kit/api";
import {
  compileExpression,
  ExpressionError,
  matchesWildcards,
  isRecord,
  listIn,
  parseWildcards,
} from "../../kit/shared";
import { compare, isSame, jsonOf, partsOf, RegoSet, textOf, typeOf } from "./values";

type Value = unknown;
type Called = (...args: readonly Value[]) => Value;

const items = (value: Value): readonly Value[] => (value instanceof RegoSet ? value.items : listIn(value));
const isText = (value: Value): value is string => typeof value === "string";
const isNumber = (value: Value): value is number => typeof value === "number";

const texts =
  (of: (a: string, b: string) => Value): Called =>
  (a, b) =>
    isText(a) && isText(b) ? of(a, b) : undefined;
/** Whether the predicate holds for any pair from the two arguments. Each may be a collection or a single string. */
const some =
  (of: (a: string, b: string) => boolean): Called =>
  (a, b) => {
    const [all, parts] = [a, b].map((value) => (isText(value) ? [value] : items(value).filter(isText)));
    return all?.some((one) => parts?.some((part) => of(one, part)));
  };
const text =
  (of: (a: string) => Value): Called =>
  (a) =>
    isText(a) ? of(a) : undefined;
const numbers =
  (of: (a: number, b: number) => Value): Called =>
  (a, b) =>
    isNumber(a) && isNumber(b) ? of(a, b) : undefined;
const sets =
  (of: (a: RegoSet, b: RegoSet) => Iterable<Value>): Called =>
  (a, b) =>
    a instanceof RegoSet && b instanceof RegoSet ? new RegoSet(of(a, b)) : undefined;

const matches = texts((pattern, value) => {
  try {
    return compileExpression(pattern).test(value);
  } catch (e) {
    if (e instanceof ExpressionError) return undefined;
    throw e;
  }
});

function trimmed(value: string, signs: string, ends: "left" | "right" | "both"): string {
  let start = 0;
  let end = value.length;
  while (ends !== "right" && start < end && signs.includes(value.charAt(start))) start++;
  while (ends !== "left" && end > start && signs.includes(value.charAt(end - 1))) end--;
  return value.slice(start, end);
}

/** Formats with Go's verbs. Strings are not quoted. */
function printed(format: string, values: readonly Value[]): string {
  let next = 0;
  return format.replaceAll(/%(?:%|[-+# 0]*[\d.]*([a-zA-Z]))/g, (all, verb: string | undefined) => {
    if (verb === undefined) return "%";
    if (next >= values.length) return `%!${verb}(MISSING)`;
    const value = values[next++];
    if (verb === "q") return JSON.stringify(isText(value) ? value : textOf(value));
    if (verb === "f" && isNumber(value)) return value.toFixed(Number(/\.(\d+)/.exec(all)?.[1] ?? 6));
    return isText(value) ? value : textOf(value);
  });
}

function partAt(value: Value, path: readonly Value[], usual: Value): Value {
  let found = value;
  for (const key of path) {
    const part = [...partsOf(found)].find(([name]) => isSame(name, key));
    if (part === undefined) return usual;
    found = part[1];
  }
  return found;
}

/** Parses a Kubernetes quantity such as `1Gi` or `500m`. */
function units(value: string): Value {
  return quantityProblem(value) === undefined ? milliValue(value) / 1000 : undefined;
}

function numberOf(value: Value): Value {
  if (isNumber(value)) return value;
  if (typeof value === "boolean") return value ? 1 : 0;
  return isText(value) && value.trim() !== "" && !Number.isNaN(Number(value)) ? Number(value) : undefined;
}

const is =
  (type: ReturnType<typeof typeOf>): Called =>
  (value) =>
    typeOf(value) === type ? true : undefined;

export const FUNCTIONS: Readonly<Record<string, Called>> = {
  count: (value) => (isText(value) ? Array.from(value).length : [...partsOf(value)].length),
  sum: (value) => items(value).reduce<number>((sum, one) => sum + (isNumber(one) ? one : 0), 0),
  product: (value) => items(value).reduce<number>((sum, one) => sum * (isNumber(one) ? one : 1), 1),
  max: (value) => [...items(value)].sort(compare).at(-1),
  min: (value) => [...items(value)].sort(compare)[0],
  sort: (value) => [...items(value)].sort(compare),
  all: (value) => items(value).every((one) => one === true),
  any: (value) => items(value).some((one) => one === true),
  abs: (value) => (isNumber(value) ? Math.abs(value) : undefined),
  ceil: (value) => (isNumber(value) ? Math.ceil(value) : undefined),
  floor: (value) => (isNumber(value) ? Math.floor(value) : undefined),
  round: (value) => (isNumber(value) ? Math.round(value) : undefined),
  to_number: numberOf,
  format_int: (value, base) =>
    isNumber(value) && isNumber(base) && [2, 8, 10, 16].includes(base)
      ? Math.trunc(value).toString(base)
      : undefined,
  sprintf: (format, values) => (isText(format) ? printed(format, items(values)) : undefined),
  concat: (by, values) => (isText(by) ? items(values).map(String).join(by) : undefined),
  contains: texts((all, part) => all.includes(part)),
  startswith: texts((all, part) => all.startsWith(part)),
  endswith: texts((all, part) => all.endsWith(part)),
  "strings.any_prefix_match": some((all, part) => all.startsWith(part)),
  "strings.any_suffix_match": some((all, part) => all.endsWith(part)),
  indexof: texts((all, part) => all.indexOf(part)),
  split: texts((all, by) => all.split(by)),
  trim: texts((all, signs) => trimmed(all, signs, "both")),
  trim_left: texts((all, signs) => trimmed(all, signs, "left")),
  trim_right: texts((all, signs) => trimmed(all, signs, "right")),
  trim_prefix: texts((all, part) => (all.startsWith(part) ? all.slice(part.length) : all)),
  trim_suffix: texts((all, part) => (part !== "" && all.endsWith(part) ? all.slice(0, -part.length) : all)),
  trim_space: text((all) => all.trim()),
  lower: text((all) => all.toLowerCase()),
  upper: text((all) => all.toUpperCase()),
  replace: (all, old, by) => (isText(all) && isText(old) && isText(by) ? all.split(old).join(by) : undefined),
  substring: (all, start, length) => {
    if (!isText(all) || !isNumber(start) || !isNumber(length)) return undefined;
    return length < 0 ? all.slice(start) : all.slice(start, start + length);
  },
  re_match: matches,
  "regex.match": matches,
  "regex.is_valid": text((pattern) => matches(pattern, "") !== undefined),
  "regex.split": texts((pattern, value) => {
    if (matches(pattern, "") === undefined) return undefined;
    const found = [...compileExpression(pattern).all(value)].map(([span]) => span);
    const starts = [0, ...found.map(([, end]) => end)];
    return starts.map((start, i) => value.slice(start, found[i]?.[0] ?? value.length));
  }),
  "glob.match": (pattern, _signs, value) =>
    isText(pattern) && isText(value) ? matchesWildcards(value, parseWildcards(pattern, "*?")) : undefined,
  "array.concat": (a, b) => [...items(a), ...items(b)],
  "array.slice": (all, from, to) =>
    isNumber(from) && isNumber(to) ? items(all).slice(Math.max(0, from), Math.max(0, to)) : undefined,
  "object.get": (value, key, usual) => partAt(value, Array.isArray(key) ? listIn(key) : [key], usual),
  "object.keys": (value) => new RegoSet([...partsOf(value)].map(([key]) => key)),
  "object.remove": (value, keys) => {
    const gone = new RegoSet(isRecord(keys) && !(keys instanceof RegoSet) ? Object.keys(keys) : items(keys));
    return Object.fromEntries([...partsOf(value)].filter(([key]) => !gone.has(key)));
  },
  "object.union": (a, b) => (isRecord(a) && isRecord(b) ? { ...a, ...b } : undefined),
  "json.marshal": (value) => jsonOf(value),
  "units.parse": text(units),
  "units.parse_bytes": text(units),
  union: (value) => new RegoSet(items(value).flatMap(items)),
  intersection: (value) => {
    const [first, ...others] = items(value);
    return new RegoSet(
      items(first).filter((one) => others.every((set) => set instanceof RegoSet && set.has(one))),
    );
  },
  cast_array: items,
  type_name: typeOf,
  is_null: is("null"),
  is_boolean: is("boolean"),
  is_number: is("number"),
  is_string: is("string"),
  is_array: is("array"),
  is_object: is("object"),
  is_set: is("set"),
  trace: () => true,
  print: () => true,
};

export const SIGNS: Readonly<Record<string, Called>> = {
  "==": isSame,
  "!=": (a, b) => !isSame(a, b),
  "<": (a, b) => compare(a, b) < 0,
  "<=": (a, b) => compare(a, b) <= 0,
  ">": (a, b) => compare(a, b) > 0,
  ">=": (a, b) => compare(a, b) >= 0,
  in: (one, all) => [...partsOf(all)].some(([, part]) => isSame(part, one)),
  "|": sets((a, b) => [...a.items, ...b.items]),
  "&": sets((a, b) => a.items.filter((one) => b.has(one))),
  "+": numbers((a, b) => a + b),
  "-": (a, b) =>
    sets((all, less) => all.items.filter((one) => !less.has(one)))(a, b) ?? numbers((x, y) => x - y)(a, b),
  "*": numbers((a, b) => a * b),
  "/": numbers((a, b) => (b === 0 ? undefined : a / b)),
  "%": numbers((a, b) => (b === 0 ? undefined : a % b)),
};
