/** File sources for `COPY`. */
import { fileTree, imageRoot, TreeFiles, type FileTree } from "../kit/runtime";
import { resolvePath } from "../kit/shared";
import type { Folders } from "../kit/shell";
import { covers } from "./filters";
import type { Stage } from "./stage";

export type Source = Pick<Folders, "read" | "list" | "isFile" | "isFolder" | "stat">;

const ROOT = { uid: 0, gid: 0, groups: [] };
const inTree = (tree: FileTree): Source => new TreeFiles(tree, tree.root, ROOT);

export const nothing = (): Source => inTree(fileTree({ ...ROOT, mode: 0o755 }));
export const filesOfStage = ({ files, scripts }: Stage): Source => inTree(imageRoot(files, [...scripts]));

const namesIn = (path: string): readonly string[] => path.split("/").filter((name) => name !== "");

/** The build context, filtered by `.dockerignore`. The last matching pattern wins. */
export function filesOfContext(files: Folders, folder: string): Source {
  const rules = (files.read(`${folder}/.dockerignore`) ?? "")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith("#"))
    .map((line) => ({
      keeps: line.startsWith("!"),
      names: namesIn(resolvePath("/", line.replace(/^!\s*/, ""))),
    }));
  const isIgnored = (path: string): boolean => {
    const names = namesIn(path.slice(folder.length));
    return names.length > 0 && rules.findLast((rule) => covers(rule.names, names))?.keeps === false;
  };
  return {
    read: (path) => (isIgnored(path) ? undefined : files.read(path)),
    list: (path) => files.list(path),
    stat: (path) => files.stat(path),
    isFile: (path) => files.isFile(path) && !isIgnored(path),
    // A negated pattern may re-include files in an ignored directory.
    isFolder: (path) => files.isFolder(path) && (!isIgnored(path) || rules.some(({ keeps }) => keeps)),
  };
}
