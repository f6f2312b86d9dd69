/** Stores files, and shows them in the Files panel. */
import { folderPath } from "../../../../shared/contracts/folders";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { mayReplace } from "../actions/replace-files";
import { openLayer } from "../navigation/navigation";
import {
  addFile,
  createFolder,
  filesReplacedBy,
  loadFolders,
  replaceFiles,
  useFolders,
} from "./folder-store";
import { loadPlace } from "./open-place";

export async function openNewFolder(
  name: string,
  files: readonly ManifestFile[],
  id?: string,
): Promise<void> {
  await loadFolders();
  createFolder(name, files, id);
  openLayer({ name: "files" });
}

/** Adds tabs to the open folder. They replace those of the same names if the user agrees. */
export async function openNewFiles(files: readonly ManifestFile[]): Promise<void> {
  await loadFolders();
  const { openId = "" } = useFolders.getState();
  if (!(await mayReplace(filesReplacedBy(openId, files)))) return;
  replaceFiles(openId, files);
  openLayer({ name: "files" });
}

/** For a file whose name the page has chosen: adds a tab under a free name, unless an equal file is there. */
export async function openNewFile(file: ManifestFile): Promise<void> {
  await loadFolders();
  addFile(useFolders.getState().openId ?? "", file);
  openLayer({ name: "files" });
}

/** The paths of the tabs whose text a command would replace if it wrote these files to the workstation. */
export async function changedTabs(written: readonly ManifestFile[]): Promise<readonly string[]> {
  // Loading would create a first folder for a user who has never opened Files.
  if (loadPlace().openId !== undefined) await loadFolders();
  return useFolders.getState().folders.flatMap(({ id, name }) => {
    const root = `${folderPath(name)}/`;
    const inFolder = written.flatMap((file) =>
      file.name.startsWith(root) ? { ...file, name: file.name.slice(root.length) } : [],
    );
    return filesReplacedBy(id, inFolder).map((file) => root + file);
  });
}
