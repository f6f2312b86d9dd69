/** Converts between an object and the text that the YAML tab edits. */
import { parse, type SchemaOptions, type DocumentOptions } from "yaml";
import { formMessages } from "../../../i18n/forms";
import { isRecord } from "../../../shared/data/record";
import { setAt } from "./object-path";

/** Longer text could not be parsed and compared on each key press. */
const MAX_YAML_CHARS = 100_000;

/** As kubectl reads it: YAML 1.1, with `0644` and `yes`, but dates and `1:30` stay text. */
const PARSE_OPTIONS: SchemaOptions & DocumentOptions = {
  version: "1.1",
  logLevel: "error",
  customTags: (tags) =>
    tags.filter(
      (tag) => typeof tag === "string" || (tag.format !== "TIME" && !tag.tag.endsWith(":timestamp")),
    ),
};

/** Leaves out the members that only the cluster writes. */
export const editablePart = (object: unknown): unknown =>
  ["status", "metadata.managedFields", "metadata.generation"].reduce(
    (rest, path) => setAt(rest, path, undefined),
    object,
  );

export function parseDraft(text: string): { readonly object: unknown } | { readonly error: string } {
  if (text.length > MAX_YAML_CHARS) return { error: formMessages().yamlTooLong(MAX_YAML_CHARS) };
  try {
    // The copy through JSON rejects an alias that contains itself.
    const object: unknown = JSON.parse(JSON.stringify(parse(text, PARSE_OPTIONS) ?? null));
    return isRecord(object) ? { object } : { error: formMessages().yamlNoObject };
  } catch (error) {
    return {
      error: formMessages().yamlInvalid((error instanceof Error ? error.message : "").split(/:?\n/)[0] ?? ""),
    };
  }
}
