/** Encodes JSON like Go, with sorted keys and with `<`, `>` and `&` escaped. */
import { sortedKeys } from "../../../kubernetes/api/notation/go-text";
import { isRecord } from "../../../shared/data/record";

export { sortedKeys };

/** Encodes a string literal. */
export function jsonString(text: string): string {
  // Go replaces each byte that is not UTF-8, which is a lone surrogate here.
  return JSON.stringify(text).replace(/[<>&\u2028\u2029]|\\(?:\\|ud...)/g, escape);
}

function escape(c: string): string {
  if (c.startsWith("\\")) return c === "\\\\" ? c : "\\ufffd";
  return `\\u${(c.codePointAt(0) ?? 0).toString(16).padStart(4, "0")}`;
}

/** Encodes JSON without whitespace. */
export function compactJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(compactJson).join(",")}]`;
  if (isRecord(value)) {
    const entries = sortedKeys(value).map((k) => `${jsonString(k)}:${compactJson(value[k])}`);
    return `{${entries.join(",")}}`;
  }
  return scalar(value);
}

/** Like `compactJson`, but leaves `<`, `>` and `&` as they are. */
export const rawJson = (value: unknown): string =>
  compactJson(value).replace(/\\(?:\\|u00(3c|3e|26))/g, (all, code?: string) =>
    code === undefined ? all : String.fromCodePoint(Number.parseInt(code, 16)),
  );

/** Prints one value per line. `order`: sorted keys as for Go maps, or insertion order as for Go structs. */
export function indentedJson(
  value: unknown,
  indent: string,
  current = "",
  order: "sorted" | "given" = "sorted",
): string {
  const inner = current + indent;
  if (Array.isArray(value)) {
    if (value.length === 0) return "[]";
    return `[\n${value.map((v) => inner + indentedJson(v, indent, inner, order)).join(",\n")}\n${current}]`;
  }
  if (isRecord(value)) {
    const keys = order === "sorted" ? sortedKeys(value) : Object.keys(value);
    const lines = keys.map(
      (k) => `${inner}${jsonString(k)}: ${indentedJson(value[k], indent, inner, order)}`,
    );
    return lines.length === 0 ? "{}" : `{\n${lines.join(",\n")}\n${current}}`;
  }
  return scalar(value);
}

function scalar(value: unknown): string {
  if (typeof value === "string") return jsonString(value);
  return value === undefined || value === null ? "null" : String(value as boolean);
}
