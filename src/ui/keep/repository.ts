/** Packs a course or project folder for the workstation as one archive, so that it takes one history entry. */
import { writeTar, type TarEntry } from "../../shared/tar";
import { textOf } from "../../twin/reading/text";
import type { GivenFile } from "./files";
import { LONGEST, plainName, plainText } from "./manifests";

const OF_TOOLS = /(?:^|\/)(?:\.git|node_modules)\//;
/** Bytes for a tar entry's header, a long name, and the padding of its last block. */
const AROUND = 5 * 512;

export interface Packed {
  readonly archive: string;
  /** Shell-safe names of the top-level entries. */
  readonly tops: readonly string[];
  /** The text files in the archive. */
  readonly entries: readonly TarEntry[];
  /** Number of files that are binary or did not fit. */
  readonly leftOut: number;
}

/** Nested folders or a README indicate a project to work in. A flat set of manifests is applied instead. */
export const isRepository = (files: readonly GivenFile[]): boolean =>
  files.some(({ path }) => /\/.*\/|\/readme[^/]*$/i.test(path));

/** Packs the smallest files first, since manifests are small and other assets tend to be large. */
export async function pack(files: readonly GivenFile[]): Promise<Packed> {
  const own = files.filter(({ path }) => !OF_TOOLS.test(path)).sort((a, b) => a.file.size - b.file.size);
  const entries: TarEntry[] = [];
  const tops = new Set<string>();
  let room = LONGEST - AROUND;
  for (const { path, file } of own) {
    if (file.size + AROUND > room) break;
    const content = textOf(new Uint8Array(await file.arrayBuffer()));
    if (content === undefined) continue;
    const [first = "", ...below] = path.split("/");
    const top = plainName(first);
    // Browsers do not expose the executable bit.
    const mode = content.startsWith("#!") ? 0o755 : 0o644;
    const name = [top, ...below].join("/");
    const entry: TarEntry = { name, kind: "file", mode, uid: 0, gid: 0, time: 0, text: plainText(content) };
    // Two empty blocks end an archive.
    const size = writeTar([entry]).length - 1024;
    if (size > room) break;
    room -= size;
    tops.add(top);
    entries.push(entry);
  }
  return { archive: writeTar(entries), tops: [...tops], entries, leftOut: own.length - entries.length };
}
