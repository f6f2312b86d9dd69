/** Lists a dump's files on the local disk. Their contents are read lazily. */
import { readdirSync, readFileSync, statSync, type Dirent } from "node:fs";
import path from "node:path";
import { compareText } from "../../shared/text/compare";
import type { DumpFile } from "../../engine/twin/reading/read-dump";

/** @throws if a path does not exist */
export function filesAt(paths: readonly string[]): readonly DumpFile[] {
  return paths.flatMap((entryPath) => {
    if (!statSync(entryPath).isDirectory())
      return [{ path: path.basename(entryPath), bytes: () => readFileSync(entryPath) }];
    return filesIn(entryPath).map((file) => ({
      // Forward slashes, so that files sort alike on every system.
      path: path.relative(entryPath, file).replaceAll(path.sep, "/"),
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
      const entryPath = path.join(folder, entry.name);
      if (entry.isDirectory()) return filesIn(entryPath);
      return entry.isFile() || leadsToFile(entryPath) ? [entryPath] : [];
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
