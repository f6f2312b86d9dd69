import { compareText } from "../../shared/text/compare";
import { own } from "../../shared/data/own";
import type { Pod } from "./types";

/** A map as the files of a volume have it: `key="value"` on a line each, in the order of the keys. */
const lines = (map: Readonly<Record<string, string>> = {}): string =>
  Object.keys(map)
    .sort(compareText)
    .map((key) => `${key}=${JSON.stringify(map[key])}`)
    .join("\n");

/**
 * A field of the metadata, as the downward API gives it, e.g. `metadata.labels['app']` (`pkg/fieldpath/fieldpath.go`);
 * undefined for a path that is none of these.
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
