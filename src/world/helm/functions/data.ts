/** Sprig template functions for numbers, lists, maps and defaults. */
import { deepEqual, GoFloat, isGoMap, readYaml, withFloats, withoutFloats } from "../../kit/api";
import {
  compactJson,
  finite,
  goType,
  indentedJson,
  isTrue,
  sortedKeys,
  TemplateError,
  toYaml,
  whyEndless,
  type Fn,
} from "../../kit/kubectl";
import { compareCodePoints, own, spend } from "../../kit/shared";
import { overlay, type Values } from "../values";
import { joined, numberOf, textOf } from "./text";
import { inRange, versionFields } from "./versions";

/** Maximum length of a generated sequence. */
const MAX_ITEMS = 10_000;

function listOf(value: unknown): unknown[] {
  if (!Array.isArray(value)) return [];
  spend(2 * value.length);
  return value;
}

/** Charges the execution budget for map keys or entries, which cost more than list items. */
function paidFor<T>(fields: T[]): T[] {
  spend(50 * fields.length);
  return fields;
}

const mapOf = (value: unknown): Values => (isGoMap(value) ? value : {});
const entriesOf = (map: unknown, keep: (key: string) => boolean): Values =>
  Object.fromEntries(paidFor(Object.entries(mapOf(map))).filter(([key]) => keep(key)));

const isSame = (a: unknown, b: unknown): boolean => deepEqual(finite(a), b);

/** Wraps a numeric function. Non-numeric arguments are treated as 0. */
const numbers =
  (make: (...given: readonly number[]) => number): Fn =>
  (args) =>
    make(...args.map(numberOf));

/** Like `numbers`, but returns a float. */
const floats =
  (make: (...given: readonly number[]) => number): Fn =>
  (args) =>
    new GoFloat(make(...args.map(numberOf)));

const whole = numbers((a = 0) => Math.trunc(a));

function counted(from: number, to: number, step: number): number[] {
  const length = step === 0 ? 0 : Math.max(Math.ceil((to - from) / step), 0);
  if (length > MAX_ITEMS)
    throw new TemplateError("error calling until: so many numbers are not to be had here");
  spend(4 * length);
  return Array.from({ length }, (_, i) => from + i * step);
}

function divided(a: number, b: number): number {
  if (Math.trunc(b) === 0)
    throw new TemplateError("error calling div: runtime error: integer divide by zero");
  return Math.trunc(Math.trunc(a) / Math.trunc(b));
}

function dict(args: readonly unknown[]): Values {
  const made: [string, unknown][] = [];
  for (let i = 0; i < args.length; i += 2)
    made.push([textOf(args[i]), i + 1 < args.length ? args[i + 1] : ""]);
  return Object.fromEntries(made);
}

function read(text: unknown): unknown {
  const found = readYaml(textOf(text));
  return found.ok ? withFloats(found.value) : { Error: `error unmarshaling: ${found.error}` };
}

/** `dig "a" "b" "otherwise" .map` */
function dig(args: readonly unknown[]): unknown {
  const [otherwise, map] = args.slice(-2);
  let at: unknown = map;
  for (const key of args.slice(0, -2)) {
    if (!isGoMap(at) || !Object.hasOwn(at, textOf(key))) return otherwise;
    at = at[textOf(key)];
  }
  return at;
}

function merged(args: readonly unknown[], overwrites: boolean): unknown {
  const [first, ...others] = args.map(mapOf);
  if (first === undefined) return {};
  // Charts rely on the first map being modified in place.
  for (const other of others) {
    // The merge recurses infinitely only if both maps are cyclic.
    if (whyEndless(first) !== undefined) finite(other);
    Object.assign(first, overwrites ? overlay(first, other) : overlay(other, first));
  }
  return first;
}

const kind = (value: unknown): string => {
  const type = goType(value);
  return type === "nil" ? "invalid" : type.startsWith("map") ? "map" : type.startsWith("[]") ? "slice" : type;
};

function sorted(list: unknown): string[] {
  return listOf(list).map(textOf).sort(compareCodePoints);
}

const yaml: Fn = ([value]) => {
  // A multiline string must be indented relative to its key.
  if (typeof value === "string") return toYaml({ a: value }).slice("a: ".length).replace(/\n$/, "");
  return toYaml(withoutFloats(finite(value ?? null))).replace(/\n$/, "");
};
const json: Fn = ([value]) => compactJson(withoutFloats(finite(value)));

function versionFits([range, version]: readonly unknown[]): boolean {
  const fits = inRange(textOf(range), textOf(version));
  if (fits === undefined) throw new TemplateError("error calling semverCompare: invalid semantic version");
  return fits;
}

const split = (sign: unknown, text: unknown): string[] => paidFor(textOf(text).split(textOf(sign)));

export const DATA_FUNCTIONS: Readonly<Record<string, Fn>> = {
  add: numbers((...all) => all.reduce((sum, n) => sum + Math.trunc(n), 0)),
  addf: floats((...all) => all.reduce((sum, n) => sum + n, 0)),
  subf: floats((first = 0, ...all) => all.reduce((rest, n) => rest - n, first)),
  mulf: floats((...all) => all.reduce((product, n) => product * n, 1)),
  divf: floats((first = 0, ...all) => all.reduce((rest, n) => rest / n, first)),
  biggest: numbers((...all) => Math.max(...all)),
  tuple: (args) => [...args],
  toRawJson: json,
  chunk: ([size, list]) => chunks(Math.max(numberOf(size), 1), listOf(list)),
  seq: (args) => sequence(args.map(numberOf)).join(" "),
  typeIsLike: ([name, value]) => goType(value).replace(/^\*/, "") === name,
  add1: numbers((a = 0) => Math.trunc(a) + 1),
  add1f: floats((a = 0) => a + 1),
  all: (args) => args.every(isTrue),
  any: (args) => args.some(isTrue),
  append: ([list, item]) => [...listOf(list), item],
  atoi: whole,
  ceil: floats((a = 0) => Math.ceil(a)),
  coalesce: (args) => args.find(isTrue),
  compact: ([list]) => listOf(list).filter(isTrue),
  concat: (args) => new Array<unknown>().concat(...args.map(listOf)),
  deepCopy: ([value]) => deepClone(finite(value)),
  deepEqual: ([a, b]) => isSame(a, b),
  default: ([otherwise, value]) => (isTrue(value) ? value : otherwise),
  dict,
  dig,
  div: numbers((a = 0, b = 0) => divided(a, b)),
  empty: ([value]) => !isTrue(value),
  fail: ([message]) => {
    throw new TemplateError(`error calling fail: ${textOf(message)}`);
  },
  first: ([list]) => listOf(list)[0],
  float64: floats((a = 0) => a),
  floor: floats((a = 0) => Math.floor(a)),
  fromJson: ([text]) => read(text),
  fromJsonArray: ([text]) => read(text),
  fromYaml: ([text]) => read(text) ?? {},
  fromYamlArray: ([text]) => read(text) ?? [],
  get: ([map, key]) => own(mapOf(map), textOf(key)) ?? "",
  has: ([item, list]) => listOf(list).some((one) => isSame(one, item)),
  hasKey: ([map, key]) => Object.hasOwn(mapOf(map), textOf(key)),
  initial: ([list]) => listOf(list).slice(0, -1),
  int: whole,
  int64: whole,
  join: ([sign, list]) =>
    Array.isArray(list) ? joined(listOf(list).map(textOf), textOf(sign)) : textOf(list),
  keys: (args) => args.flatMap((map) => paidFor(sortedKeys(mapOf(map)))),
  kindIs: ([name, value]) => kind(value) === name,
  kindOf: ([value]) => kind(value),
  last: ([list]) => listOf(list).at(-1),
  list: (args) => [...args],
  max: numbers((...all) => Math.max(...all)),
  maxf: floats((...all) => Math.max(...all)),
  minf: floats((...all) => Math.min(...all)),
  merge: (args) => merged(args, false),
  mergeOverwrite: (args) => merged(args, true),
  min: numbers((...all) => Math.min(...all)),
  mod: numbers((a = 0, b = 0) => a - b * divided(a, b)),
  mul: numbers((...all) => all.reduce((product, n) => product * Math.trunc(n), 1)),
  omit: ([map, ...keys]) => entriesOf(map, (key) => !keys.includes(key)),
  pick: ([map, ...keys]) => entriesOf(map, (key) => keys.includes(key)),
  pluck: ([key, ...maps]) =>
    maps.filter((map) => Object.hasOwn(mapOf(map), textOf(key))).map((map) => mapOf(map)[textOf(key)]),
  prepend: ([list, item]) => [item, ...listOf(list)],
  push: ([list, item]) => [...listOf(list), item],
  rest: ([list]) => listOf(list).slice(1),
  reverse: ([list]) => listOf(list).toReversed(),
  round: floats((a = 0, digits = 0) => Number(a.toFixed(Math.min(Math.max(digits, 0), 20)))),
  semver([text]) {
    const found = versionFields(textOf(text));
    if (found === undefined) throw new TemplateError("error calling semver: invalid semantic version");
    return found;
  },
  semverCompare: versionFits,
  set: ([map, key, value]) => Object.assign(mapOf(map), { [textOf(key)]: value }),
  sortAlpha: ([list]) => sorted(list),
  split: ([sign, text]) => Object.fromEntries(split(sign, text).map((part, i) => [`_${i}`, part])),
  splitn: ([sign, most, text]) => {
    const parts = split(sign, text);
    const rest = parts.splice(Math.max(numberOf(most) - 1, 0));
    const all = rest.length === 0 ? parts : [...parts, rest.join(textOf(sign))];
    return Object.fromEntries(all.map((part, i) => [`_${i}`, part]));
  },
  splitList: ([sign, text]) => split(sign, text),
  sub: numbers((a = 0, b = 0) => Math.trunc(a) - Math.trunc(b)),
  ternary: ([yes, no, condition]) => (condition === true ? yes : no),
  toJson: json,
  toPrettyJson: ([value]) => indentedJson(withoutFloats(finite(value)), "  "),
  toStrings: ([list]) => listOf(list).map(textOf),
  toYaml: yaml,
  toYamlPretty: yaml,
  typeIs: ([name, value]) => goType(value) === name,
  typeOf: ([value]) => goType(value),
  uniq: ([list]) => listOf(list).filter((item, i, all) => all.findIndex((one) => isSame(one, item)) === i),
  unset: ([map, key]) => {
    if (isGoMap(map)) delete map[textOf(key)];
    return map;
  },
  until: numbersTo,
  untilStep: ([from, to, step]) => counted(numberOf(from), numberOf(to), numberOf(step)),
  values: (args) => args.flatMap((map) => paidFor(sortedKeys(mapOf(map))).map((key) => mapOf(map)[key])),
  without: ([list, ...items]) => listOf(list).filter((one) => !items.some((item) => isSame(one, item))),
};

function chunks(size: number, list: readonly unknown[]): unknown[][] {
  const made: unknown[][] = [];
  for (let i = 0; i < list.length; i += size) made.push(list.slice(i, i + size));
  return made;
}

/** Supports `seq 3`, `seq 2 4` and `seq 0 2 10`. The end is inclusive. */
function sequence([first = 1, second, third]: readonly number[]): number[] {
  const [from, to] = second === undefined ? [1, first] : [first, third ?? second];
  const step = third === undefined ? (to < from ? -1 : 1) : (second ?? 1);
  return counted(from, to + Math.sign(step), step);
}

function numbersTo([to]: readonly unknown[]): number[] {
  const end = numberOf(to);
  return counted(0, end, end < 0 ? -1 : 1);
}

/** Clones plain data, so that `set` on the clone leaves the original unchanged. */
function deepClone(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(deepClone);
  return isGoMap(value)
    ? Object.fromEntries(Object.entries(value).map(([key, member]) => [key, deepClone(member)]))
    : value;
}
