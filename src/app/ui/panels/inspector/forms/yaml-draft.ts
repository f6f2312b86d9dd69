/** Converts between an object and the text that the YAML tab edits. */
import { parse, YAMLParseError, type SchemaOptions, type DocumentOptions } from "yaml";
import { formMessages } from "../../../../i18n/forms";
import { isRecord } from "../../../../../shared/data/record";
import { getAt, setAt } from "./object-path";

/** Maximum draft length. Longer text is too slow to parse and diff on each key press. */
const MAX_YAML_CHARS = 100_000;

/** Parses like kubectl: YAML 1.1, with `0644` and `yes`, except that dates and `1:30` stay strings. */
const PARSE_OPTIONS: SchemaOptions & DocumentOptions = {
  version: "1.1",
  logLevel: "error",
  customTags: (tags) =>
    tags.filter(
      (tag) => typeof tag === "string" || (tag.format !== "TIME" && !tag.tag.endsWith(":timestamp")),
    ),
};

/** Omits the server-managed fields. */
export const editablePart = (object: unknown): unknown =>
  ["status", "metadata.managedFields", "metadata.generation"].reduce(
    (rest, path) => setAt(rest, path, undefined),
    object,
  );

/** With another value in one of these, the command would address another object. */
const IDENTITY = ["apiVersion", "kind", "metadata.name", "metadata.namespace"];

/** @param base the object before the edit */
export function parseDraft(
  text: string,
  base: unknown,
): { readonly object: unknown } | { readonly error: string } {
  if (text.length > MAX_YAML_CHARS) return { error: formMessages().yamlTooLong(MAX_YAML_CHARS) };
  try {
    // The JSON round trip rejects circular aliases.
    const object: unknown = JSON.parse(JSON.stringify(parse(text, PARSE_OPTIONS) ?? null));
    if (!isRecord(object)) return { error: formMessages().yamlNoObject };
    const changed = IDENTITY.find((path) => getAt(object, path) !== getAt(base, path));
    return changed === undefined ? { object } : { error: formMessages().yamlIdentity(changed) };
  } catch (error) {
    if (error instanceof YAMLParseError && error.code === "MULTIPLE_DOCS")
      return { error: formMessages().yamlManyObjects };
    return {
      error: formMessages().yamlInvalid((error instanceof Error ? error.message : "").split(/:?\n/)[0] ?? ""),
    };
  }
}
