/** Finds the files and flags that set a value. */
import { isGoMap, withoutFloats, yamlLines } from "../../kit/api";
import { rawJson, toYaml } from "../../kit/kubectl";
import type { ValueOrigin, ValuePath } from "../../kit/shared";
import { membersIn, valueAt } from "../value-path";
import { documentsIn, type ValueLayer } from "../values";

const MAX_LENGTH = 200;

/** A value as one line of YAML. */
export function valueText(value: unknown): string {
  const plain = withoutFloats(value);
  const isScalar = membersIn(plain).length === 0;
  const scalar = isScalar ? toYaml({ a: plain }).slice("a: ".length, -1) : "";
  const text = isScalar && !scalar.includes("\n") ? scalar : rawJson(plain);
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}

/** A map or list that a template built may be cyclic or huge, so its members are left out. */
export const addedText = (value: unknown): string =>
  membersIn(value).length > 0 || typeof value === "function" ? "…" : valueText(value);

/** The paths of all values that are no map with members. A list is one value, since it is replaced as a whole. */
function leavesOf(value: unknown, path: ValuePath): readonly ValuePath[] {
  const members = isGoMap(value) ? membersIn(value) : [];
  if (members.length === 0) return path.length === 0 ? [] : [path];
  return members.flatMap(([key, member]) => leavesOf(member, [...path, key]));
}

export interface Origins {
  /** The values that files and flags set. */
  readonly setByUser: readonly ValuePath[];
  /** The strongest first. */
  of(path: ValuePath): readonly ValueOrigin[];
}

export function originsIn(layers: readonly ValueLayer[]): Origins {
  const parsed = layers.flatMap((layer, source) =>
    (layer.values === undefined
      ? documentsIn(layer.text).map(({ text, offset }) => ({ ...yamlLines(text), offset }))
      : [{ value: layer.values, lineOf: () => 1, offset: 0 }]
    ).map((document) => ({ ...layer, ...document, source })),
  );
  return {
    setByUser: parsed.flatMap(({ kind, value }) => (kind === "default" ? [] : leavesOf(value, []))),
    of: (path) =>
      parsed.toReversed().flatMap(({ kind, prefix = [], value, lineOf, offset, source }) => {
        // A subchart has the global values under the same path as its parent.
        const isWithin = prefix.every((key, i) => path[i] === key);
        if (!isWithin && path[0] !== "global") return [];
        const inner = isWithin ? path.slice(prefix.length) : path;
        const found = valueAt(value, inner);
        // `--set a[1]=x` does not set `a[0]`.
        const isPadding = kind === "flag" && found === null && typeof inner.at(-1) === "number";
        return found === undefined || isPadding
          ? []
          : [{ source, line: offset + lineOf(inner), value: valueText(found) }];
      }),
  };
}
