/** Files that people keep in their repositories: YAML or JSON, with a version. */
import { readFileSync, statSync } from "node:fs";
import { isRecord } from "../../shared/record";
import { readYaml } from "../../sim/api/text/yaml";
import type { Fields } from "../../twin/reading/objects";
import { textOf } from "../../twin/reading/text";

/** A line that parts documents, with more than comments before and after it. */
const hasSeveralDocuments = (text: string): boolean =>
  text.split(/^(?:---|\.\.\.)(?=\s|$)/m).filter((part) => /^[ \t]*[^\s#%]/m.test(part)).length > 1;

/**
 * A file that names no version has the first.
 * @returns its other fields
 * @throws in a sentence that names the file
 */
export function readVersioned(file: string, supported: number): Fields {
  if (statSync(file).isDirectory()) throw new Error(`${file} is a folder`);
  const text = textOf(readFileSync(file))?.replaceAll(/\r\n?/g, "\n");
  if (text === undefined) throw new Error(`${file} is no text`);
  if (hasSeveralDocuments(text)) throw new Error(`${file} has several documents. Make them one.`);
  const read = readYaml(text);
  if (!read.ok) throw new Error(`${file}: ${read.error}`);
  const [twice] = read.duplicates;
  if (twice !== undefined) throw new Error(`${file} says ${twice} twice`);
  const value = read.value ?? {};
  if (!isRecord(value))
    throw new Error(`${file} must have keys with values, such as "version: ${supported}"`);
  const { version = 1, ...fields } = value;
  if (version !== supported && version !== String(supported))
    throw new Error(
      `${file} has version ${JSON.stringify(version)}. This Kubarium reads version ${supported}.`,
    );
  return fields;
}
