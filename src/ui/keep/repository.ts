/** The folder of a course or a project on its way to the workstation: one archive, so one step of the history. */
import { writeTar, type TarEntry } from "../../shared/tar";
import { textOf } from "../../twin/reading/text";
import type { GivenFile } from "./files";
import { LONGEST, plainName, plainText } from "./manifests";

/** What tools keep for themselves. */
const OF_TOOLS = /(?:^|\/)(?:\.git|node_modules)\//;
/** Most that an entry takes beside its content: its header, a long name, and what fills its last block. */
const AROUND = 5 * 512;

export interface Packed {
  readonly archive: string;
  /** What it unpacks to, by names that need no quotes. */
  readonly tops: readonly string[];
  /** The texts in it. */
  readonly entries: readonly TarEntry[];
  /** Files that are no texts, or for which there is no room. */
  readonly leftOut: number;
}

/** Manifests side by side are meant to be applied. Folders in folders, or a README, are there to be worked in. */
export const isRepository = (files: readonly GivenFile[]): boolean =>
  files.some(({ path }) => /\/.*\/|\/readme[^/]*$/i.test(path));

/** Small files come first: what courses apply is small, and what they only keep is large. */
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
    // A browser does not tell what may be run.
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
