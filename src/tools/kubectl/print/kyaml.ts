/** Encodes KYAML, which is flow-style YAML with quoted strings (`sigs.k8s.io/yaml/kyaml`). */
import { compareCodePoints } from "../../../shared/text/compare";
import { resolvesToString } from "../../../shared/text/yaml-scalar";
import { goNumber } from "../../../kubernetes/api/notation/go-text";

export function toKyaml(value: unknown): string {
  return `---\n${node(value, "")}\n`;
}

type Dict = Readonly<Record<string, unknown>>;

function isNested(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

function node(value: unknown, indent: string): string {
  if (Array.isArray(value)) return list(value, indent);
  if (isNested(value)) return map(value as Dict, indent);
  if (typeof value === "string") return quoted(value, indent);
  if (typeof value === "number") return goNumber(value);
  return value === undefined || value === null ? "null" : String(value as boolean);
}

function map(value: Dict, indent: string): string {
  const keys = Object.keys(value).filter((k) => value[k] !== undefined);
  if (keys.length === 0) return "{}";
  const inner = `${indent}  `;
  const lines = keys.sort(compareCodePoints).map((k) => `${inner}${keyText(k)}: ${node(value[k], inner)},\n`);
  return `{\n${lines.join("")}${indent}}`;
}

/** Encodes a list. Adjacent brackets of nested maps and lists share a line. */
function list(value: readonly unknown[], indent: string): string {
  if (value.length === 0) return "[]";
  if (value.every(isNested)) return `[${value.map((v) => node(v, indent)).join(", ")}]`;
  const inner = `${indent}  `;
  return `[\n${value.map((v) => `${inner}${node(v, inner)},\n`).join("")}${indent}]`;
}

function keyText(key: string): string {
  return /^[A-Za-z_][\w./-]*$/.test(key) && resolvesToString(key) ? key : escaped(key);
}

function escaped(text: string): string {
  return JSON.stringify(text).replaceAll("\\t", "\t");
}

/** Quotes a string, folding it at each newline. */
function quoted(text: string, indent: string): string {
  if (!text.includes("\n")) return escaped(text);
  const lines = text.split("\n");
  const last = lines.pop() as string;
  const shown = lines.map((line) => `${lineText(line, indent)}\\n\\\n`);
  if (last !== "") shown.push(`${lineText(last, indent)}\\\n`);
  return `"\\\n${shown.join("")}${indent}  "`;
}

function lineText(line: string, indent: string): string {
  return `${indent}  ${line.startsWith(" ") ? "\\" : " "}${escaped(line).slice(1, -1)}`;
}
