/** Finds the files whose text would be lost if the page wrote others in their place. */
import type { Cluster } from "../../../cluster/cluster";
import { DROPPED_ARCHIVE, folderPath, type FolderUpdate } from "../../../shared/contracts/folders";
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { readTar } from "../../../shared/encoding/tar";

/** The text that the page last wrote to each path, and the folder that last wrote to each directory. */
function writesOf({ history }: Cluster): { texts: Map<string, string>; owners: Map<string, FolderUpdate> } {
  const [texts, owners] = [new Map<string, string>(), new Map<string, FolderUpdate>()];
  for (const { command } of history.entries) {
    if (command.type === "write-file" && command.path === DROPPED_ARCHIVE)
      for (const { name, text } of readTar(command.text) ?? []) texts.set(folderPath(name), text);
    else if (command.type === "write-file") texts.set(command.path, command.text);
    for (const update of command.type === "shell" ? (command.folders ?? []) : []) {
      owners.set(update.name, update);
      for (const { name, text } of update.written) texts.set(`${folderPath(update.name)}/${name}`, text);
    }
  }
  return { texts, owners };
}

/**
 * The paths among `files` that hold another text, which a command wrote.
 * @param files named by their absolute paths
 * @param folderId the folder that has these files. Its own directory's edits are its tabs already.
 */
export function terminalEdits(
  cluster: Cluster,
  files: readonly ManifestFile[],
  folderId?: string,
): readonly string[] {
  const { texts, owners } = writesOf(cluster);
  const own = [...owners.values()]
    .filter(({ id }) => id === folderId)
    .map(({ name }) => `${folderPath(name)}/`);
  return files
    .filter(({ name, text }) => {
      const current = cluster.machines.workstationFiles.read(name) ?? "";
      return ![text, texts.get(name), ""].includes(current) && !own.some((path) => name.startsWith(path));
    })
    .map(({ name }) => name);
}
