/** Opens dropped or picked files in Files. The cluster does not see them. */
import { textOf } from "../../../../engine/twin/reading/text";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { afterFirst, firstPart } from "../../../../shared/text/path";
import { folderMessages } from "../../../i18n/folders";
import { MAX_FILES, limitRefusal } from "../files/limits";
import { openNewFiles, openNewFolder } from "../files/open-in-files";
import type { PickedFile } from "../navigation/layers";
import { toast } from "../settings/ui-store";
import type { Drop } from "./drops";
import { filesIn } from "./folders";
import { listOf } from "./path-list";
import { IGNORED_PATHS } from "./repository";
import { isZip, unzipped } from "./zip-files";

/** These do not count toward the limits, which are checked before any file is read. */
const BINARY_NAMES =
  /\.(?:png|jpe?g|gif|webp|ico|pdf|zip|t?gz|xz|tar|jar|exe|mp[34]|woff2?|ttf|(?:doc|ppt|xls)x|DS_Store)$/i;
const SAMPLE_BYTES = 1024;

/** The part of a path that is skipped: a whole folder, or a binary file. */
function skippedPart(path: string): string | undefined {
  const match = IGNORED_PATHS.exec(path);
  if (match) return path.slice(0, match.index + match[0].length - 1);
  return BINARY_NAMES.test(path) ? path : undefined;
}

const bytesIn = async (blob: Blob): Promise<Uint8Array> => new Uint8Array(await blob.arrayBuffer());

const refusalOf = (files: readonly PickedFile[]): string | undefined =>
  limitRefusal(
    files.length,
    files.reduce((sum, { file }) => sum + file.size, 0),
  );

/** Throws if the text files exceed a folder's limits. Reads at most the start of each file. */
async function withinLimits(chosen: readonly PickedFile[], skipped: Set<string>): Promise<PickedFile[]> {
  let files = chosen.filter(({ path }) => {
    const part = skippedPart(path);
    if (part !== undefined) skipped.add(part);
    return part === undefined;
  });
  // A compiled program beside the manifests must not be the reason for a refusal.
  if (files.length <= MAX_FILES && refusalOf(files) !== undefined) {
    for (const { path, file } of files) {
      const start = await bytesIn(file.slice(0, SAMPLE_BYTES));
      if (start.includes(0) && textOf(start) === undefined) skipped.add(path);
    }
    files = files.filter(({ path }) => !skipped.has(path));
  }
  const refusal = refusalOf(files);
  if (refusal !== undefined) throw new Error(refusal);
  return files;
}

async function openTexts(
  chosen: readonly PickedFile[],
  skipped: Set<string>,
  open: (files: readonly ManifestFile[]) => Promise<void>,
): Promise<void> {
  const files: ManifestFile[] = [];
  for (const { path, file } of await withinLimits(chosen, skipped)) {
    const text = textOf(await bytesIn(file));
    if (text === undefined) skipped.add(path);
    else files.push({ name: path, text });
  }
  if (files.length === 0) throw new Error(folderMessages().noText);
  await open(files);
  if (skipped.size > 0)
    toast("info", folderMessages().leftOut, folderMessages().leftOutWhy(listOf([...skipped])));
}

/** A single folder keeps its name. Anything else goes into a folder that is named after the first entry. */
function asNewFolder(files: readonly ManifestFile[]): Promise<void> {
  const first = files[0]?.name ?? "";
  const top = firstPart(first);
  if (files.every(({ name }) => name.startsWith(`${top}/`)))
    return openNewFolder(
      top,
      files.map(({ name, text }) => ({ name: afterFirst(name), text })),
    );
  return openNewFolder(top === first ? top.replace(/(?<=.)\.[^.]*$/, "") : top, files);
}

export const openAsFolder = (chosen: readonly PickedFile[]): Promise<void> =>
  openTexts(chosen, new Set(), asNewFolder);

/** Files become tabs of the open folder, and a folder or a zip file becomes a new one. */
export async function openDropInFiles(
  { entries, files }: Drop,
  onError: (path: string) => (error: unknown) => void,
): Promise<void> {
  const skipped = new Set<string>();
  if (!entries.some((entry) => entry?.isDirectory)) {
    const dropped = files.map((file) => ({ path: file.name, file }));
    return openTexts(await unzipped(dropped), skipped, dropped.some(isZip) ? asNewFolder : openNewFiles);
  }
  let count = 0;
  // One file beyond the limit suffices for the refusal, however large the folder is.
  const chosen = await filesIn(entries, onError, ({ fullPath, isDirectory }) => {
    const part = skippedPart(fullPath.slice(1) + (isDirectory ? "/" : ""));
    if (part !== undefined) skipped.add(part);
    return part === undefined && (isDirectory ? count : count++) <= MAX_FILES;
  });
  return openTexts(chosen, skipped, asNewFolder);
}
