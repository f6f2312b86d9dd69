/** Sprig template functions for maps, defaults, types, YAML and JSON. */
import { GoFloat, inspectJson, inspectYaml, isGoMap, withFloats } from "../../kit/api";
import {
  compactJson,
  finite,
  finiteText,
  indentedJson,
  integerOf,
  isTrue,
  rawJson,
  sortedKeys,
  styledYaml,
  toYaml,
  typeName,
  whyEndless,
  type Fn,
} from "../../kit/kubectl";
import { own, readJson, spend } from "../../kit/shared";
import { mapOf, overlay, type Values } from "../values";
import { JSON_ERROR, jsonType } from "../go-struct";
import { typeOf } from "./builtins";
import { withValidCharacters } from "./letter-case";
import { isSame, kindOf } from "./lists";
import { CallError, isNil, numberOf, textOf, ZERO_VALUE } from "./text";
import { inRange, versionFields } from "./versions";

/** Charges the execution budget for map keys or entries, which cost more than list items. */
function paidFor<T>(fields: T[]): T[] {
  spend(50 * fields.length);
  return fields;
}

const entriesOf = (map: unknown, keep: (key: string) => boolean): Values =>
  Object.fromEntries(paidFor(Object.entries(mapOf(map))).filter(([key]) => keep(key)));

function dict(args: readonly unknown[]): Values {
  const made: [string, unknown][] = [];
  for (let i = 0; i < args.length; i += 2)
    made.push([finiteText(args[i]), i + 1 < args.length ? (args[i + 1] ?? null) : ""]);
  return Object.fromEntries(made);
}

/** Decodes into a map or a list. Helm returns an error as the result: `{Error: message}` or `[message]`. */
const decoding =
  (format: "yaml" | "json", into: "map" | "list"): Fn =>
  ([text]) => {
    const failed = (message: string): unknown => (into === "map" ? { Error: message } : [message]);
    const { read } = inspectYaml(textOf(text), true);
    if (format === "json" && readJson(textOf(text)) === undefined) return failed(jsonError(text));
    if (!read.ok) return failed(`error converting YAML to JSON: ${read.error}`);
    const empty = into === "map" ? {} : [];
    const value = read.value ?? empty;
    if (kindOf(value) === kindOf(empty)) return withFloats(value);
    const prefix = format === "yaml" ? JSON_ERROR : "";
    return failed(
      `${prefix}json: cannot unmarshal ${jsonType(value)} into Go value of type ${typeName(empty)}`,
    );
  };

const jsonError = (text: unknown): string => inspectJson(textOf(text)).problem ?? "invalid JSON";

function anyJson([text]: readonly unknown[]): unknown {
  const value = readJson(textOf(text));
  if (value === undefined) throw new CallError(jsonError(text));
  return withFloats(value);
}

const conversionError = (value: unknown, wanted: unknown): CallError =>
  new CallError(`interface conversion: interface {} is ${typeName(value)}, not ${typeName(wanted)}`);

/** `dig "a" "b" "otherwise" .map` */
function dig(args: readonly unknown[]): unknown {
  if (args.length < 3) throw new CallError("dig needs at least three arguments");
  const [otherwise, map] = args.slice(-2);
  const keys = args.slice(0, -2);
  if (!isGoMap(map)) throw conversionError(map, {});
  for (const key of keys) if (typeof key !== "string") throw conversionError(key, "");
  let at: unknown = map;
  for (const key of keys.map(textOf)) {
    if (!isGoMap(at)) throw conversionError(at, {});
    if (!Object.hasOwn(at, key)) return otherwise;
    at = at[key];
  }
  return at;
}

/** Fills the keys that are missing or empty in `first`, so `false` and `0` give way too. */
function filled(first: Values, other: Values): Values {
  const made = new Map(Object.entries(first));
  for (const [key, value] of paidFor(Object.entries(other))) {
    const present = made.get(key);
    if (isGoMap(present) && isGoMap(value)) made.set(key, filled(present, value));
    else if (!isTrue(present) && !isNil(value)) made.set(key, value);
  }
  return Object.fromEntries(made);
}

function merged(args: readonly unknown[], combine: (first: Values, other: Values) => Values): Values {
  const [first = {}, ...others] = args.map(mapOf);
  // Charts rely on the first map being modified in place.
  for (const other of others) {
    // The merge recurses infinitely only if both maps are cyclic.
    if (whyEndless(first) !== undefined) finite(other);
    Object.assign(first, combine(first, other));
  }
  return first;
}

/** Copies plain data, so that `set` on the copy leaves the original unchanged. */
function copied(value: unknown, leaf: (one: unknown) => unknown = (one) => one): unknown {
  if (Array.isArray(value)) return value.map((item) => copied(item, leaf));
  return isGoMap(value)
    ? Object.fromEntries(Object.entries(value).map(([key, member]) => [key, copied(member, leaf)]))
    : leaf(value);
}

function unwrapped(one: unknown): unknown {
  const integer = integerOf(one);
  if (integer !== undefined) return Number.isSafeInteger(Number(integer)) ? Number(integer) : integer;
  return one instanceof GoFloat ? one.number : one;
}

const encoding =
  (encode: (value: unknown) => string): Fn =>
  ([value]) =>
    encode(copied(finite(value ?? null), unwrapped));
/** Helm writes JSON and reads it as YAML, where U+0085 is a line break, which a quoted string folds. */
const throughJson = (one: unknown): unknown =>
  typeof one === "string" ? withValidCharacters(one).replace(/(?<! ) *\u0085 */g, " ") : one;

const yaml = (encode: (value: unknown) => string): Fn =>
  encoding((given) => {
    const value = copied(given, throughJson);
    // A multiline string must be indented relative to its key.
    const text = typeof value === "string" ? encode({ a: value }).slice("a: ".length) : encode(value);
    return text.replace(/\n$/, "");
  });

const NO_VERSION = "invalid semantic version";

function versionFits([range, version]: readonly unknown[]): boolean {
  if (inRange(textOf(range), "0.0.0") === undefined)
    throw new CallError(`improper constraint: "${textOf(range)}"`);
  const fits = inRange(textOf(range), textOf(version));
  if (fits === undefined) throw new CallError(NO_VERSION);
  return fits;
}

const split = (sign: unknown, text: unknown): string[] =>
  paidFor(sign === "" ? Array.from(textOf(text)) : textOf(text).split(textOf(sign)));
const numbered = (parts: readonly string[]): Values =>
  Object.fromEntries(parts.map((part, i) => [`_${i}`, part]));

export const DATA_FUNCTIONS: Readonly<Record<string, Fn>> = {
  all: (args) => args.every(isTrue),
  any: (args) => args.some(isTrue),
  coalesce: (args) => args.find(isTrue),
  deepCopy([value]) {
    if (isNil(value)) throw new CallError(ZERO_VALUE);
    return copied(finite(value));
  },
  deepEqual: ([a, b]) => isSame(a, b),
  default: ([otherwise, value]) => (isTrue(value) ? value : otherwise),
  dict,
  dig,
  empty: ([value]) => !isTrue(value),
  fromJson: decoding("json", "map"),
  fromJsonArray: decoding("json", "list"),
  fromYaml: decoding("yaml", "map"),
  fromYamlArray: decoding("yaml", "list"),
  get: ([map, key]) => (Object.hasOwn(mapOf(map), textOf(key)) ? own(mapOf(map), textOf(key)) : ""),
  hasKey: ([map, key]) => Object.hasOwn(mapOf(map), textOf(key)),
  keys: (args) => args.flatMap((map) => paidFor(sortedKeys(mapOf(map)))),
  kindIs: ([name, value]) => kindOf(value) === name,
  kindOf: ([value]) => kindOf(value),
  merge: (args) => merged(args, filled),
  mergeOverwrite: (args) => merged(args, overlay),
  mustFromJson: anyJson,
  omit: ([map, ...keys]) => entriesOf(map, (key) => !keys.includes(key)),
  pick: ([map, ...keys]) => entriesOf(map, (key) => keys.includes(key)),
  pluck: ([key, ...maps]) =>
    maps.filter((map) => Object.hasOwn(mapOf(map), textOf(key))).map((map) => mapOf(map)[textOf(key)]),
  semver([text]) {
    const found = versionFields(textOf(text));
    if (found === undefined) throw new CallError(NO_VERSION);
    return found;
  },
  semverCompare: versionFits,
  set([map, key, value]) {
    if (!isGoMap(map)) throw new CallError("assignment to entry in nil map");
    return Object.assign(map, { [textOf(key)]: value ?? null });
  },
  split: ([sign, text]) => numbered(split(sign, text)),
  splitn([sign, count, text]) {
    const parts = split(sign, text);
    const max = numberOf(count);
    if (max < 0 || max >= parts.length) return numbered(parts);
    return numbered(max === 0 ? [] : [...parts.slice(0, max - 1), parts.slice(max - 1).join(textOf(sign))]);
  },
  splitList: ([sign, text]) => split(sign, text),
  ternary: ([yes, no, condition]) => (condition === true ? yes : no),
  toJson: encoding(compactJson),
  toPrettyJson: encoding((value) => indentedJson(value, "  ")),
  toRawJson: encoding(rawJson),
  toYaml: yaml(toYaml),
  toYamlPretty: yaml((value) => styledYaml(value, { width: Infinity, listIndent: 2 })),
  typeIs: ([name, value]) => typeOf(value) === name,
  typeIsLike: ([name, value]) => typeOf(value) === name,
  typeOf: ([value]) => typeOf(value),
  unset([map, key]) {
    delete mapOf(map)[textOf(key)];
    return mapOf(map);
  },
  values: ([map]) => paidFor(sortedKeys(mapOf(map))).map((key) => mapOf(map)[key]),
};
