/** MongoDB documents as JSON, with `{ $oid }` and `{ $date }` for its own types. */
import { isRecord } from "../kit/shared";

export type Value = unknown;
export type Document = Readonly<Record<string, Value>>;

export class MongoError extends Error {
  readonly kind: string;

  constructor(message: string, kind = "MongoServerError") {
    super(message);
    this.kind = kind;
  }
}

const special = (value: Value): string | undefined => {
  if (!isRecord(value)) return undefined;
  if (typeof value["$oid"] === "string") return `ObjectId('${value["$oid"]}')`;
  return typeof value["$date"] === "string" ? `ISODate('${value["$date"]}')` : undefined;
};

const quoted = (text: string): string => {
  const sign = !text.includes("'") ? "'" : text.includes('"') ? "`" : '"';
  return sign + text.replaceAll("\\", "\\\\").replaceAll("\n", String.raw`\n`) + sign;
};

const keyOf = (key: string): string => (/^[A-Za-z_$][\w$]*$/.test(key) ? key : quoted(key));

/** The nesting depth of a value. */
function depth(value: Value): number {
  if (typeof value !== "object" || value === null || special(value) !== undefined) return 0;
  return 1 + Math.max(0, ...Object.values(value).map(depth));
}

/** Maximum width and nesting depth of a value printed on one line. */
const WIDTH = 80;
const LEVELS = 3;

/** Formats a value like mongosh, which uses Node's format. */
export function shown(value: Value, indent = 0): string {
  if (typeof value === "string") return quoted(value);
  const own = special(value);
  if (own !== undefined || typeof value !== "object" || value === null) return own ?? String(value);
  const isList = Array.isArray(value);
  const [open, close] = isList ? "[]" : "{}";
  const parts = Object.entries(value).map(([key, item]) =>
    isList ? shown(item, indent + 2) : `${keyOf(key)}: ${shown(item, indent + 2)}`,
  );
  if (parts.length === 0) return `${open}${close}`;
  const length = parts.reduce((sum, part) => sum + part.length + 2, indent + 11);
  if (length <= WIDTH && depth(value) <= LEVELS && !parts.some((part) => part.includes("\n")))
    return `${open} ${parts.join(", ")} ${close}`;
  const space = " ".repeat(indent);
  return `${open}\n${parts.map((part) => `${space}  ${part}`).join(",\n")}\n${space}${close}`;
}

/** Formats a value like the legacy shell, on one or more lines. */
export function shownOld(value: Value, indent: string | undefined): string {
  if (typeof value === "string") return JSON.stringify(value);
  const own = special(value)?.replaceAll("'", '"');
  if (own !== undefined || typeof value !== "object" || value === null) return own ?? String(value);
  const isList = Array.isArray(value);
  const deeper = indent === undefined ? undefined : `${indent}\t`;
  const parts = Object.entries(value).map(([key, item]) =>
    isList ? shownOld(item, deeper) : `${JSON.stringify(key)} : ${shownOld(item, deeper)}`,
  );
  const [open, close] = isList ? "[]" : "{}";
  if (parts.length === 0) return `${open} ${close}`;
  if (indent === undefined) return `${open} ${parts.join(", ")} ${close}`;
  return `${open}\n${parts.map((part) => `${indent}\t${part}`).join(",\n")}\n${indent}${close}`;
}
