/** Merges `--set` flags and values files over a chart's defaults. */
import { isGoMap, yamlErrorLine } from "../kit/api";
import type { Task } from "../kit/kernel";
import { fail, Failure, resolvePath, type Context } from "../kit/kubectl";
import { readJson, type ValuePath, type ValueSource } from "../kit/shared";
import type { ProgramIo } from "../kit/shell";
import { ChartFailure } from "./chart-failure";
import { readStruct, type Shape } from "./go-struct";
import { SET_FLAGS, setValues, type SetFlag } from "./set-flags";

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
export const overlay = (lower: Values, upper: Values): Values => coalesce(lower, upper, true);

/** Merges user values over defaults. `null` removes a default, unless `keepsNulls` is set. */
export function coalesce(defaults: Values, overrides: Values, keepsNulls = false): Values {
  const made = new Map(Object.entries(defaults));
  for (const [key, value] of Object.entries(overrides)) {
    const below = made.get(key) ?? null;
    if (value === null && below !== null && !keepsNulls) made.delete(key);
    else made.set(key, isGoMap(value) && isGoMap(below) ? coalesce(below, value, keepsNulls) : value);
  }
  return Object.fromEntries(made);
}

/** @throws Failure if the download fails */
export function* fetched(io: ProgramIo, url: string): Task<string> {
  const answer = yield* io.download(url);
  if ("problem" in answer) throw fail(`Get "${url}": ${answer.problem}`);
  if (answer.status !== "200 OK") throw fail(`failed to fetch ${url} : ${answer.status}`);
  return answer.body;
}

/** `--set-json` also takes a whole object. */
function applyFlag(values: Values, text: string, flag: SetFlag, read: (file: string) => string): Values {
  if (flag !== "set-json" || !text.trim().startsWith("{")) return setValues(values, text, flag, read);
  const object = readJson(text.trim());
  if (!isGoMap(object)) throw fail(`failed parsing --set-json data JSON: ${text}`);
  return overlay(values, object);
}

/** The values of a flag by itself; none if it is valid only on top of other values, or not at all. */
function valuesOfFlag(text: string, flag: SetFlag, read: (file: string) => string): Values {
  try {
    return applyFlag({}, text, flag, read);
  } catch (e) {
    if (e instanceof Failure) return {};
    throw e;
  }
}

/** Reads standard input or an address. @returns undefined for the path of a file */
function* streamed(io: ProgramIo, name: string): Task<string | undefined> {
  if (name.trim() === "-") return yield* io.input.rest();
  return /^https?:/.test(name) ? yield* fetched(io, name) : undefined;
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
    const text = (yield* streamed(io, file)) ?? textAt(file);
    values = overlay(values, loadValues(text, file));
    layers.push({ kind: "file", name: file, text });
  }
  for (const flag of SET_FLAGS)
    for (const text of flags.strings(flag)) {
      // The parser cannot wait, so a first pass collects the names of its files.
      const streams = new Map<string, string | undefined>();
      valuesOfFlag(text, flag, (name) => (streams.set(name, undefined), ""));
      for (const name of streams.keys()) streams.set(name, yield* streamed(io, name));
      const read = (name: string): string => streams.get(name) ?? textAt(name);
      values = applyFlag(values, text, flag, read);
      layers.push({ kind: "flag", name: `--${flag}`, text, values: valuesOfFlag(text, flag, read) });
    }
  return { values, layers };
}

export interface ValuesDocument {
  readonly text: string;
  /** The number of the file's lines above it. */
  readonly offset: number;
  /** The invalid rest of the `---` line that ends it. */
  readonly excess?: string;
}

/** Splits a values file like apimachinery's `YAMLReader`. A `---` with nothing above it stays in its document. */
export function documentsIn(text: string): readonly ValuesDocument[] {
  const lines = text.replace(/\r?\n$/, "").split(/\r?\n/);
  const documents: ValuesDocument[] = [];
  let offset = 0;
  const upTo = (end: number): ValuesDocument => ({
    text: `${lines.slice(offset, end).join("\n")}\n`,
    offset,
  });
  for (const [i, line] of lines.entries()) {
    if (!line.startsWith("---")) continue;
    const excess = line.slice("---".length).trim();
    if (/^[^#]/.test(excess)) return [...documents, { ...upTo(i), excess }];
    if (i === offset) continue;
    documents.push(upTo(i));
    offset = i + 1;
  }
  return [...documents, upTo(lines.length)];
}

function readDocument({ text, offset, excess }: ValuesDocument, file: string, action: string): Values {
  const failure = (message: string, line: number): ChartFailure =>
    new ChartFailure(`${action}: ${message}`, { kind: "values", places: [{ file, line: offset + line }] });
  if (excess !== undefined)
    throw failure(
      `error reading yaml document: invalid Yaml document separator: ${excess}`,
      text === "\n" ? 1 : text.split("\n").length,
    );
  const read = readStruct(text, VALUES);
  if (!read.ok) throw failure(`cannot unmarshal yaml document: ${read.error}`, yamlErrorLine(text));
  return read.value.fields;
}

/**
 * Merges the documents of a values file.
 * @param file its path within the chart
 * @throws Failure if one is not a YAML map
 */
export const loadValues = (text: string, file: string, action = `failed to parse ${file}`): Values =>
  documentsIn(text).reduce((values, one) => overlay(values, readDocument(one, file, action)), {});

/** Reads the first document of another file, such as `index.yaml`. @throws Failure if it is not a YAML map */
export const readValues = (text: string, file: string): Values =>
  readDocument({ text, offset: 0 }, file, `failed to parse ${file}`);
