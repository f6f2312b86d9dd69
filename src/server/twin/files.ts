/** Lists a dump's files on the local disk. Their contents are read lazily. */
import { readdirSync, readFileSync, statSync, type Dirent } from "node:fs";
import path from "node:path";
import { compareText } from "../../shared/compare";
import type { DumpFile } from "../../twin/reading/read-dump";

/** @throws if a path does not exist */
export function filesAt(places: readonly string[]): readonly DumpFile[] {
  return places.flatMap((place) => {
    if (!statSync(place).isDirectory())
      return [{ path: path.basename(place), bytes: () => readFileSync(place) }];
    return filesIn(place).map((file) => ({
      path: path.relative(place, file),
      bytes: () => readFileSync(file),
    }));
  });
}

/** Lists files recursively. An unreadable folder is listed as a file, so that reading it reports the error. */
function filesIn(folder: string): readonly string[] {
  let entries: readonly Dirent[];
  try {
    entries = readdirSync(folder, { withFileTypes: true });
  } catch {
    return [folder];
  }
  return entries
    .toSorted((a, b) => compareText(a.name, b.name))
    .flatMap((entry) => {
      const place = path.join(folder, entry.name);
      if (entry.isDirectory()) return filesIn(place);
      return entry.isFile() || leadsToFile(place) ? [place] : [];
    });
}

/** An unresolvable link also counts as a file, so that reading it reports the error. */
function leadsToFile(link: string): boolean {
  try {
    return statSync(link, { throwIfNoEntry: false })?.isFile() === true;
  } catch {
    return true;
  }
}
