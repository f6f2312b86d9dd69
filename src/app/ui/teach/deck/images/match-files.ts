import { plainPath } from "../../../../../shared/text/image-references";
import { baseName } from "../../../../../shared/text/path";
import type { DeckAsset } from "../../../core/navigation/layers";

/** Each rule is more lenient than the one before. An old zip file loses the letters that are not ASCII. */
const RULES: readonly ((path: string) => string)[] = [
  (path) => path,
  (path) => path.toLowerCase(),
  (path) => path.toLowerCase().split("/").slice(-2).join("/"),
  (path) => baseName(path).toLowerCase(),
  (path) =>
    baseName(path)
      .toLowerCase()
      .replaceAll(/[^ -~]+/g, "?"),
];

/**
 * Finds the file for each name. Files that are picked together have lost their folders, so a file's own name suffices
 * if it is unambiguous.
 */
export function matchFiles(
  names: readonly string[],
  assets: readonly DeckAsset[],
): ReadonlyMap<string, DeckAsset> {
  const matches = new Map<string, DeckAsset>();
  for (const keyOf of RULES) {
    const taken = new Set(matches.values());
    const files = Map.groupBy(
      assets.filter((asset) => !taken.has(asset)),
      ({ path }) => keyOf(plainPath(path)),
    );
    const unmatched = [...new Set(names)].filter((name) => !matches.has(name));
    for (const [key, group] of Map.groupBy(unmatched, keyOf)) {
      const [file, other] = files.get(key) ?? [];
      const isOneName = new Set(group.map((name) => name.toLowerCase())).size === 1;
      if (file && !other && isOneName) for (const name of group) matches.set(name, file);
    }
  }
  return matches;
}
