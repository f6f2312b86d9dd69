/** The stored form of a folder. See README.md. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { newSessionId } from "../persistence/storage";
import { compareFileNames } from "../../../../shared/text/compare-file-names";
import { collisionFault, fileNameFault, folderNameFault } from "./names";

export const FORMAT = 1;

/** Identifies one change: a page load, and its count of changes. */
export interface Revision {
  readonly writer: string;
  readonly count: number;
}

export interface FileRecord extends ManifestFile {
  readonly revision: Revision;
}

export interface FolderRecord {
  readonly format: typeof FORMAT;
  readonly name: string;
  readonly revision: Revision;
  readonly files: readonly FileRecord[];
}

export const WRITER = newSessionId();
let changes = 0;

export const nextRevision = (): Revision => ({ writer: WRITER, count: ++changes });

/** An older folder has a smaller id. */
export const newFolderId = (): string => `${Date.now().toString(36)}-${newSessionId()}`;

export const isSameRevision = (a: Revision | undefined, b: Revision | undefined): boolean =>
  a?.writer === b?.writer && a?.count === b?.count;

export const fileRecord = ({ name, text }: ManifestFile): FileRecord => ({
  name,
  text,
  revision: nextRevision(),
});

/** A folder without files gets an empty one. */
export function folderRecord(name: string, files: readonly FileRecord[]): FolderRecord {
  const sorted = files.toSorted((a, b) => compareFileNames(a.name, b.name));
  if (sorted.length === 0) sorted.push(fileRecord({ name: "app.yaml", text: "" }));
  return { format: FORMAT, name, revision: nextRevision(), files: sorted };
}

/** Adds the members that another version has stored with the folder and its files. */
export function withUnknownMembers(folder: FolderRecord, stored: FolderRecord | undefined): FolderRecord {
  const files = new Map(stored?.files.map((file) => [file.name, file]));
  return { ...stored, ...folder, files: folder.files.map((file) => ({ ...files.get(file.name), ...file })) };
}

/** Stored data is untrusted, so each member is unknown. */
export const membersOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === "object" ? { ...value } : {};

export function isRevision(value: unknown): value is Revision {
  const { writer, count } = membersOf(value);
  return typeof writer === "string" && Number.isFinite(count);
}

/** False for a damaged record, and for one in a newer format. */
export function isFolderRecord(value: unknown): value is FolderRecord {
  const { format, name, revision, files } = membersOf(value);
  if (format !== FORMAT || typeof name !== "string" || folderNameFault(name) !== undefined) return false;
  if (!isRevision(revision) || !Array.isArray(files) || files.length === 0) return false;
  const names: string[] = [];
  for (const file of Array.from(files, membersOf)) {
    const path = file["name"];
    if (typeof path !== "string" || typeof file["text"] !== "string" || !isRevision(file["revision"]))
      return false;
    if ((fileNameFault(path) ?? collisionFault(path, names)) !== undefined) return false;
    names.push(path);
  }
  return true;
}
