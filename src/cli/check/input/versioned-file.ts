/** Reads settings and baselines: YAML or JSON with a `version` key. */
import { readFileSync, statSync } from "node:fs";
import { UserError } from "../../../shared/user-error";
import { isRecord } from "../../../shared/data/record";
import { readYaml } from "../../../kubernetes/api/text/yaml";
import type { Fields } from "../../../engine/twin/reading/objects";
import { textOf } from "../../../engine/twin/reading/text";

/** Documents that contain only comments do not count. */
const hasSeveralDocuments = (text: string): boolean =>
  text.split(/^(?:---|\.\.\.)(?=\s|$)/m).filter((part) => /^[ \t]*[^\s#%]/m.test(part)).length > 1;

/** Common causes of a syntax error, which the parser's message does not name. */
const SYNTAX_MISTAKES: readonly (readonly [RegExp, string])[] = [
  [/^<{7}/, "there is an unresolved merge conflict."],
  [/^(?:[^"#]|"[^"]*")*?(?<![^\s,{[])\/[/*]/, "comments with // or /* are not allowed. Remove the comment."],
  [/^```/, "there is a Markdown code fence. Remove it."],
  [/^[^#]*[\u00A0\u202F]/, "there is a non-breaking space. Use plain spaces."],
];
const TAB: readonly [RegExp, string] = [/^ *\t\s*\S/, "it is indented with a tab. Use spaces."];
const COMMENT: readonly [RegExp, string] = [
  /^(?:[^"#]|"[^"]*")*#/,
  "JSON has no comments. Remove the comment.",
];

function syntaxError(file: string, text: string, fallback: string): UserError {
  const lines = text.split("\n");
  const isJson = lines.find((line) => /^\s*[^\s#]/.test(line))?.startsWith("{");
  for (const [pattern, cause] of [...SYNTAX_MISTAKES, isJson ? COMMENT : TAB]) {
    const index = lines.findIndex((line) => pattern.test(line));
    if (index >= 0) return new UserError(`${file}, line ${index + 1}: ${cause}`);
  }
  return new UserError(fallback);
}

/**
 * The version defaults to 1.
 * @returns its other fields
 * @throws a `UserError` that names the file
 */
export function readVersioned(file: string, supported: number): Fields {
  if (statSync(file).isDirectory()) throw new UserError(`${file} is a folder`);
  const text = textOf(readFileSync(file))?.replaceAll(/\r\n?/g, "\n");
  if (text === undefined) throw new UserError(`${file} is not a text file`);
  if (hasSeveralDocuments(text)) throw new UserError(`${file} has several documents. Merge them into one.`);
  const read = readYaml(text);
  if (!read.ok) throw syntaxError(file, text, `${file} is not valid YAML or JSON: ${read.error}`);
  const [twice] = read.duplicates;
  if (twice !== undefined) throw new UserError(`${file} defines ${twice} twice`);
  const value = read.value ?? {};
  if (!isRecord(value))
    throw syntaxError(file, text, `${file} must contain key-value pairs, such as "version: ${supported}"`);
  const { version = 1, ...fields } = value;
  if (version !== supported && version !== String(supported))
    throw new UserError(
      `${file} has version ${JSON.stringify(version)}. Only version ${supported} is supported.`,
    );
  return fields;
}
