/** Stores files, and shows them in the Files panel. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { openLayer } from "../navigation/navigation";
import { addFiles, createFolder, loadFolders, useFolders } from "./folder-store";

export async function openNewFolder(
  name: string,
  files: readonly ManifestFile[],
  id?: string,
): Promise<void> {
  await loadFolders();
  createFolder(name, files, id);
  openLayer({ name: "files" });
}

/** Adds tabs to the open folder, each under a free name unless an equal file is there. */
export async function openNewFiles(files: readonly ManifestFile[]): Promise<void> {
  await loadFolders();
  addFiles(useFolders.getState().openId ?? "", files);
  openLayer({ name: "files" });
}

export const openNewFile = (file: ManifestFile): Promise<void> => openNewFiles([file]);
