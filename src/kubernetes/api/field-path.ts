import { compareText } from "../../shared/text/compare";
import { own } from "../../shared/data/own";
import type { Pod } from "./types";

/** Formats a map for a downward API file: one `key="value"` per line, sorted by key. */
const lines = (map: Readonly<Record<string, string>> = {}): string =>
  Object.keys(map)
    .sort(compareText)
    .map((key) => `${key}=${JSON.stringify(map[key])}`)
    .join("\n");

/**
 * Resolves a downward API metadata path, e.g. `metadata.labels['app']` (`pkg/fieldpath/fieldpath.go`); undefined if
 * unsupported.
 */
export function metadataField({ metadata }: Pod, path: string): string | undefined {
  const subscript = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path);
  if (subscript !== null) return own(metadata[subscript[1] as "labels"], subscript[2] ?? "") ?? "";
  switch (path) {
    case "metadata.name":
      return metadata.name;
    case "metadata.namespace":
      return metadata.namespace;
    case "metadata.uid":
      return metadata.uid;
    case "metadata.labels":
      return lines(metadata.labels);
    case "metadata.annotations":
      return lines(metadata.annotations);
    default:
      return undefined;
  }
}
