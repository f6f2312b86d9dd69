/** The limits of a folder's size. */
import { itemOfLab, labIdOf } from "../../../../shared/contracts/assignment";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { folderMessages } from "../../../i18n/folders";
import { MAX_SUBMISSION_BYTES } from "../../../labs/results";

export const MAX_FILES = 200;
const MAX_BYTES = 4_000_000;
/** UTF-8 needs at most this many bytes for a UTF-16 code unit. */
const MAX_BYTES_PER_UNIT = 3;

/** Comparing this many characters at once is much faster than counting their bytes. */
const BLOCK = 4096;

/** Tabs that open the same lab share its folder. */
export const labFolderId = (key: string): string => itemOfLab(key);

/** A lab's folder moves to this id if its own holds a record that this version cannot read. */
export const fallbackFolderId = (id: string): string => `${id}+`;

const withoutFallback = (id: string): string => id.replace(/\++$/, "");

/** Undefined for a folder that is not a lab's. */
export const labKeyOfFolder = (id: string): string | undefined => labIdOf(withoutFallback(id));

/** The id under which a folder exists: its own, or else the nearest of its fallback ids. */
export const existingFolderId = (id: string, ids: Iterable<string>): string | undefined =>
  [...ids].toSorted().find((other) => withoutFallback(other) === id);

/** The last text that was measured under each name. */
const measured = new Map<string, { readonly text: string; readonly bytes: number }>();

/** Each half of a surrogate pair counts two bytes, so a text can be measured in any parts. */
function countBytes(text: string, start: number, end: number): number {
  let bytes = 0;
  for (let index = start; index < end; index++) {
    const unit = text.charCodeAt(index);
    bytes += unit < 0x80 ? 1 : unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 2 : 3;
  }
  return bytes;
}

/** Counts only the blocks that have changed, since each key asks for the size. */
function bytesOf({ name, text }: ManifestFile): number {
  const { text: old, bytes: oldBytes } = measured.get(name) ?? { text: "", bytes: 0 };
  if (old === text) return oldBytes;
  let [start, end, oldEnd] = [0, text.length, old.length];
  const hasBlock = (): boolean => start + BLOCK <= Math.min(end, oldEnd);
  while (hasBlock() && text.slice(start, start + BLOCK) === old.slice(start, start + BLOCK)) start += BLOCK;
  while (hasBlock() && text.slice(end - BLOCK, end) === old.slice(oldEnd - BLOCK, oldEnd))
    [end, oldEnd] = [end - BLOCK, oldEnd - BLOCK];
  const bytes = oldBytes - countBytes(old, start, oldEnd) + countBytes(text, start, end);
  if (measured.size > 2 * MAX_FILES) measured.clear();
  measured.set(name, { text, bytes });
  return bytes;
}

export const lengthOf = (files: readonly ManifestFile[]): number =>
  files.reduce((sum, { text }) => sum + text.length, 0);

const totalBytes = (files: readonly ManifestFile[]): number =>
  files.reduce((sum, file) => sum + bytesOf(file), 0);

/** Says why a folder cannot hold so many files or bytes. */
export function limitRefusal(count: number, bytes: number): string | undefined {
  if (count > MAX_FILES) return folderMessages().tooManyFiles(MAX_FILES);
  return bytes > MAX_BYTES ? folderMessages().tooLarge(MAX_BYTES / 1e6) : undefined;
}

/** A merge of two tabs' edits can exceed the limits, so a folder may always shrink. */
export function growthRefusal(
  before: readonly ManifestFile[],
  after: readonly ManifestFile[],
  folderId = "",
): string | undefined {
  const count = after.length > before.length ? after.length : 0;
  const length = lengthOf(after);
  const isLab = labIdOf(folderId) !== undefined;
  const maxBytes = isLab ? MAX_SUBMISSION_BYTES : MAX_BYTES;
  if (length * MAX_BYTES_PER_UNIT <= maxBytes) return limitRefusal(count, 0);
  const oldBytes = totalBytes(before);
  // A huge paste is refused without measuring it.
  const bytes = length > Math.max(maxBytes, oldBytes) ? length : totalBytes(after);
  if (isLab && bytes > Math.max(maxBytes, oldBytes)) return folderMessages().labTooLarge(maxBytes / 1024);
  return limitRefusal(count, bytes > oldBytes ? bytes : 0);
}

/** Says why `writeFile` would refuse this text for its size. */
export const writeRefusal = (
  { id, files }: { readonly id?: string; readonly files: readonly ManifestFile[] },
  name: string,
  text: string,
): string | undefined =>
  growthRefusal(files, [...files.filter((file) => file.name !== name), { name, text }], id);
