/** Converts between an object and the text that the YAML tab edits. */
import { parse } from "yaml";
import { formMessages } from "../../../i18n/forms";
import { isRecord } from "../../../shared/data/record";
import { setAt } from "./object-path";

/** Longer text could not be parsed and compared on each key press. */
const MAX_YAML_CHARS = 100_000;

/** Leaves out the members that only the cluster writes. */
export const editablePart = (object: unknown): unknown =>
  ["status", "metadata.managedFields", "metadata.resourceVersion", "metadata.generation"].reduce(
    (rest, path) => setAt(rest, path, undefined),
    object,
  );

export function parseDraft(text: string): { readonly object: unknown } | { readonly error: string } {
  if (text.length > MAX_YAML_CHARS) return { error: formMessages().yamlTooLong(MAX_YAML_CHARS) };
  try {
    // The copy through JSON rejects an alias that contains itself.
    const object: unknown = JSON.parse(JSON.stringify(parse(text, { logLevel: "error" }) ?? null));
    return isRecord(object) ? { object } : { error: formMessages().yamlNoObject };
  } catch (error) {
    return {
      error: formMessages().yamlInvalid((error instanceof Error ? error.message : "").split(/:?\n/)[0] ?? ""),
    };
  }
}
