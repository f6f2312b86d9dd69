/** Selects fields of an API object, and prints them as YAML with their parents. */
import { isRecord } from "../../../../shared/data/record";
import { toYaml } from "./to-yaml";

export interface YamlLine {
  readonly text: string;
  /** False for a parent, and for the name of a list item. */
  readonly isSelected: boolean;
}

type Path = readonly string[];

/** Paths omit the positions in lists. */
function* pathsIn(value: unknown, path: Path): Generator<Path> {
  if (Array.isArray(value)) for (const item of value) yield* pathsIn(item, path);
  else if (isRecord(value))
    for (const [key, child] of Object.entries(value)) {
      yield [...path, key];
      if (key !== "managedFields") yield* pathsIn(child, [...path, key]);
    }
}

/** The dotted paths that end with `field`. `status` repeats parts of the spec, so it is the last resort. */
export function pathsOf(object: unknown, field: string): readonly string[] {
  const all = [...pathsIn(object, [])].map((path) => path.join("."));
  const matches = all.filter((path) => `.${path}`.endsWith(`.${field}`));
  const desired = matches.filter((path) => !path.startsWith("status."));
  return desired.length > 0 ? desired : matches;
}

/** Prints like kubectl: sorted keys, lists without indentation, YAML 1.1. */
const print = (key: string, value: unknown, isSelected: boolean): readonly YamlLine[] =>
  toYaml({ [key]: value }, { indentSeq: false, sortMapEntries: true })
    .trimEnd()
    .split("\n")
    .map((text) => ({ text, isSelected }));

const indent = (lines: readonly YamlLine[], first: string): readonly YamlLine[] =>
  lines.map((line, i) => ({ ...line, text: (i === 0 ? first : "  ") + line.text }));

function itemLines(item: unknown, prefix: string, wanted: ReadonlySet<string>): readonly YamlLine[] {
  const lines = linesOf(item, prefix, wanted);
  const name = isRecord(item) && lines.length > 0 && !wanted.has(`${prefix}name`) ? item["name"] : undefined;
  return indent(name === undefined ? lines : [...print("name", name, false), ...lines], "- ");
}

/** Below the top level, fields are printed in the order in which they were selected. */
function linesOf(value: unknown, prefix: string, wanted: ReadonlySet<string>): readonly YamlLine[] {
  if (!isRecord(value)) return [];
  const paths = prefix === "" ? [] : [...wanted];
  const rank = (key: string): number => paths.findIndex((path) => `${path}.`.startsWith(`${prefix}${key}.`));
  const entries = Object.entries(value).toSorted(([a], [b]) => rank(a) - rank(b));
  return entries.flatMap(([key, child]) => {
    const path = prefix + key;
    if (wanted.has(path)) return print(key, child, true);
    const below = Array.isArray(child)
      ? child.flatMap((item: unknown) => itemLines(item, `${path}.`, wanted))
      : indent(linesOf(child, `${path}.`, wanted), "  ");
    return below.length === 0 ? [] : [{ text: `${key}:`, isSelected: false }, ...below];
  });
}

export const yamlLines = (object: unknown, fields: readonly string[]): readonly YamlLine[] =>
  linesOf(object, "", new Set(fields.flatMap((field) => pathsOf(object, field))));
