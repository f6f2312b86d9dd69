/** jq's string formats, such as `@base64` and `@csv`. */
import { spend } from "../../../../shared/programs/work-budget";
import { decodeBase64, encodeBase64 } from "../../../../shared/encoding/base64";
import { JqError, shown, toJson, typeOf } from "./values";

export function textOf(value: unknown): string {
  if (typeof value !== "string") return toJson(value);
  spend(8 * value.length);
  return value;
}

const replaced = (text: string, signs: RegExp, by: Readonly<Record<string, string>>): string =>
  text.replace(signs, (sign) => by[sign] ?? sign);

const HTML = { "<": "&lt;", ">": "&gt;", "&": "&amp;", "'": "&#39;", '"': "&quot;" };
const TSV = { "\t": "\\t", "\n": "\\n", "\r": "\\r", "\\": "\\\\" };

function row(name: string, value: unknown, cell: (text: string) => string, separator: string): string {
  if (!Array.isArray(value))
    throw new JqError(`${shown(value)} cannot be ${name}-formatted, only an array can be`);
  spend(value.length);
  return value
    .map((item: unknown) => {
      if (typeof item === "string") return cell(textOf(item));
      if (typeof item === "object" && item !== null)
        throw new JqError(`${shown(item)} is not valid in a ${name} row`);
      return item === null ? "" : toJson(item);
    })
    .join(separator);
}

function quoted(value: unknown): string {
  if (typeof value === "object" && value !== null)
    throw new JqError(`${shown(value)} can not be escaped for shell`);
  return typeof value === "string" ? `'${textOf(value).replaceAll("'", `'\\''`)}'` : toJson(value);
}

export function formatted(name: string, value: unknown): string {
  switch (name) {
    case "text":
      return textOf(value);
    case "json":
      return toJson(value);
    case "base64":
      return encodeBase64(textOf(value));
    case "base64d": {
      const text = decodeBase64(textOf(value).padEnd(Math.ceil(textOf(value).length / 4) * 4, "="));
      if (text === undefined) throw new JqError(`${shown(value)} is not valid base64 data`);
      return text;
    }
    case "html":
      return replaced(textOf(value), /[<>&'"]/g, HTML);
    case "uri":
      return encodeURIComponent(textOf(value)).replace(
        /[!'()*]/g,
        (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`,
      );
    case "csv":
      return row("csv", value, (text) => `"${text.replaceAll('"', '""')}"`, ",");
    case "tsv":
      return row("tsv", value, (text) => replaced(text, /[\t\n\r\\]/g, TSV), "\t");
    case "sh":
      return Array.isArray(value) ? value.map(quoted).join(" ") : quoted(value);
    default:
      throw new JqError(`${name} is not a valid format (${typeOf(value)})`);
  }
}
