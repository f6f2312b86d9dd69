/** Merges `--set` flags and values files over a chart's defaults. */
import { isGoMap, yamlErrorLine } from "../kit/api";
import type { Task } from "../kit/kernel";
import { fail, resolvePath, type Context } from "../kit/kubectl";
import {
  parseValuePath,
  readJson,
  SET_PAIR,
  unescaped,
  type ValuePath,
  type ValueSource,
} from "../kit/shared";
import type { ProgramIo } from "../kit/shell";
import { ChartFailure } from "./chart-failure";
import { readStruct, type Shape } from "./go-struct";

export type Values = Record<string, unknown>;

const VALUES: Shape = { type: "map[string]interface {}", map: "any" };

export interface ValueLayer extends ValueSource {
  /** The values of a flag by itself. The text of any other source is YAML. */
  readonly values?: Values;
  /** For a subchart's defaults, their place among the chart's values. */
  readonly prefix?: ValuePath;
}

/** The user's values, and their sources from the weakest to the strongest. */
export interface UserValues {
  readonly values: Values;
  readonly layers: readonly ValueLayer[];
}

/** Any other value counts as an empty map. */
export const mapOf = (value: unknown): Values => (isGoMap(value) ? value : {});

/** Merges maps recursively. For other values, `upper` wins. */
export function overlay(lower: Values, upper: Values): Values {
  const made = new Map(Object.entries(lower));
  for (const [key, value] of Object.entries(upper)) {
    const below = made.get(key);
    made.set(key, isGoMap(value) && isGoMap(below) ? overlay(below, value) : value);
  }
  return Object.fromEntries(made);
}

/** Merges user values over defaults. `null` removes a key. */
export function coalesce(defaults: Values, overrides: Values): Values {
  const made = new Map(Object.entries(defaults));
  for (const [key, value] of Object.entries(overrides)) {
    const below = made.get(key);
    if (value === null && made.has(key)) made.delete(key);
    else made.set(key, isGoMap(value) ? coalesce(isGoMap(below) ? below : {}, value) : value);
  }
  return Object.fromEntries(made);
}

/** Parses numbers, booleans and null. Numbers are integers, unlike those in values files. */
function typed(text: string): unknown {
  if (text === "true" || text === "false") return text === "true";
  if (text === "null") return null;
  return /^-?(?:0|[1-9]\d{0,14})$/.test(text) ? BigInt(text) : unescaped(text);
}

function read(text: string, one: (text: string) => unknown): unknown {
  if (!/^\{.*\}$/s.test(text)) return one(text);
  const inner = text.slice(1, -1);
  return inner === "" ? [] : inner.split(/(?<!\\),/).map(one);
}

/** Sets the value at a path through nested lists and maps. */
function put(into: unknown, path: ValuePath, value: unknown): unknown {
  const [first, ...rest] = path;
  if (first === undefined) return value;
  if (typeof first === "number") {
    const list: unknown[] = Array.isArray(into) ? [...into] : [];
    while (list.length <= first) list.push(null);
    list[first] = put(list[first], rest, value);
    return list;
  }
  const map = new Map(Object.entries(isGoMap(into) ? into : {}));
  map.set(first, put(map.get(first), rest, value));
  return Object.fromEntries(map);
}

/** For `--set-json` and `--set-literal`, everything after the key is the value. */
function setOne(values: Values, text: string, flag: string): Values {
  const [key = "", written] = text.split(/=(.*)/s);
  const value = flag === "set-json" ? readJson(written ?? "") : written;
  if (value === undefined) throw fail(`failed parsing --${flag} data ${text}`);
  const made = put(values, parseValuePath(key), value);
  return isGoMap(made) ? made : {};
}

/** @throws Failure if the input is not a list of `key=value` pairs */
export function setValues(
  values: Values,
  text: string,
  flag: string,
  one: (text: string) => unknown = flag === "set" ? typed : unescaped,
): Values {
  let made: unknown = values;
  let end = 0;
  for (const [whole, key = "", sign, value = ""] of text.matchAll(SET_PAIR)) {
    if (sign === "") throw fail(`failed parsing --${flag} data: key "${unescaped(key)}" has no value`);
    made = put(made, parseValuePath(key), read(value, one));
    end += whole.length;
  }
  if (end < text.length) throw fail(`failed parsing --${flag} data: key "${text.slice(end)}" has no value`);
  return isGoMap(made) ? made : {};
}

/** @throws Failure if the download fails */
export function* fetched(io: ProgramIo, url: string): Task<string> {
  const answer = yield* io.download(url);
  if ("problem" in answer) throw fail(`Get "${url}": ${answer.problem}`);
  if (answer.status !== "200 OK") throw fail(`failed to fetch ${url} : ${answer.status}`);
  return answer.body;
}

/** Reads a command's values files and flags. Later ones take precedence. */
export function* readUserValues({ io, flags }: Context): Task<UserValues> {
  const textAt = (file: string): string => {
    const text = io.files.read(resolvePath(io, file));
    if (text === undefined) throw fail(`open ${file}: no such file or directory`);
    return text;
  };
  let values: Values = {};
  const layers: ValueLayer[] = [];
  for (const file of flags.strings("values")) {
    const text =
      file === "-" ? yield* io.input.rest() : /^https?:/.test(file) ? yield* fetched(io, file) : textAt(file);
    values = overlay(values, readValues(text, file));
    layers.push({ kind: "file", name: file, text });
  }
  const setFile = (into: Values, text: string, flag: string): Values => setValues(into, text, flag, textAt);
  const setters = {
    "set-json": setOne,
    set: setValues,
    "set-string": setValues,
    "set-file": setFile,
    "set-literal": setOne,
  };
  for (const [flag, set] of Object.entries(setters))
    for (const text of flags.strings(flag)) {
      values = set(values, text, flag);
      layers.push({ kind: "flag", name: `--${flag}`, text, values: set({}, text, flag) });
    }
  return { values, layers };
}

/**
 * @param place the file's path within the chart
 * @throws Failure if the text is not a YAML map
 */
export function readValues(text: string, file: string, action = `failed to parse ${file}`): Values {
  const read = readStruct(text, VALUES);
  if (read.ok) return read.value.fields;
  throw new ChartFailure(`${action}: cannot unmarshal yaml document: ${read.error}`, {
    kind: "values",
    places: [{ file, line: yamlErrorLine(text) }],
  });
}
