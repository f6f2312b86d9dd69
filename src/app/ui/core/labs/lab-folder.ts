/** The folder that holds a student's files for a lab. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { folderMessages } from "../../../i18n/folders";
import type { Lab } from "../../../lessons/format/lab";
import { findLab } from "../../../lessons/units/labs";
import { createFolder, loadFolders, openFolder, useFolders, type Folder } from "../files/folder-store";
import { existingFolderId, labFolderId } from "../files/limits";
import { toast } from "../settings/ui-store";
import type { LoadedLab } from "./lab-source";

const MAX_NAME_LENGTH = 32;

/** A chart has the same path in the student's terminal as in the tests. */
export const labFolderName = (key: string, { title, chart }: Pick<Lab, "title" | "chart">): string =>
  chart ?? `lab-${findLab(key) ? key : title.toLowerCase().slice(0, MAX_NAME_LENGTH).trim()}`;

export function labFolderIn(folders: readonly Folder[], key: string): Folder | undefined {
  const ids = folders.map(({ id }) => id);
  const found = existingFolderId(labFolderId(key), ids);
  return folders.find(({ id }) => id === found);
}

/** @returns undefined if the student has not opened the lab, or has deleted its folder */
export async function readLabFiles(key: string): Promise<readonly ManifestFile[] | undefined> {
  await loadFolders();
  return labFolderIn(useFolders.getState().folders, key)?.files;
}

/** Each test opens the folder, and should not repeat the warning. */
let warnedName: string | undefined;

/** Makes it the open folder of Files. A lab that has none gets one with its starter files. */
export async function openLabFolder({ key, lab }: LoadedLab): Promise<Folder> {
  await loadFolders();
  const name = labFolderName(key, lab);
  const folder =
    labFolderIn(useFolders.getState().folders, key) ?? createFolder(name, lab.starterFiles, labFolderId(key));
  openFolder(folder.id);
  if (lab.chart !== undefined && folder.name !== name && folder.name !== warnedName) {
    warnedName = folder.name;
    const { labPath, labPathWhy } = folderMessages();
    toast("info", labPath(folder.name), labPathWhy(name));
  }
  return folder;
}

/** Ignores the order, since a folder sorts its files and a lab does not. */
export const isSameFiles = (a: readonly ManifestFile[], b: readonly ManifestFile[]): boolean =>
  a.length === b.length &&
  a.every(({ name, text }) => b.some((one) => one.name === name && one.text === text));

/** Empty files are no work. A folder without starter files begins with one. */
export const hasOwnWork = (files: readonly ManifestFile[], starters: readonly ManifestFile[]): boolean =>
  files.some(
    ({ name, text }) => text.trim() !== "" && !starters.some((one) => one.name === name && one.text === text),
  );
