/**
 * An in-memory file system with owners and modes. The kubelet fills volumes with these trees, and the runtime mounts
 * them into containers. Like an inode, a held node stays valid when another replaces its name.
 */
import type { Disk } from "../../../kernel/disk";
import type { Host } from "../../../kernel/host";
import type { Micros } from "../../../kernel/time";

/** Whose a file is, and who may do what with it. */
export interface Ownership {
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
}

/** The same, as it can be changed. */
interface Owned extends Ownership {
  mode: number;
  uid: number;
  gid: number;
}

export interface FileNode extends Owned {
  readonly kind: "file";
  /** Text, or what only the programs read that write such files. */
  content: string | object;
  /** When a program has last written it. */
  changed?: Micros | undefined;
  /** It keeps nothing of what is written. */
  readonly isDevice?: true;
}

export interface FolderNode extends Owned {
  readonly kind: "folder";
  readonly entries: Map<string, TreeNode | LinkNode>;
}

/** Another name of what lies at a path, which begins in the link's own folder. Only the kubelet makes some. */
interface LinkNode {
  readonly kind: "link";
  readonly target: string;
}

export type TreeNode = FileNode | FolderNode;

/** One file system: its top, and how much is in it. */
export interface FileTree {
  readonly root: FolderNode;
  /** Bytes that it may hold. */
  limit: number;
  used: number;
  /** How much of that is text, which a page has to keep: see `TEXTS`. */
  texts: number;
  /** The machine's disk, if the tree uses space on it. */
  disk?: Disk;
  /** The disk from outside that it lies on; once that is gone, nothing of it can be reached any more. */
  readonly device?: { readonly gone: boolean };
  /** The source shown by `mount`, e.g. `/dev/vdb ext4`. Defaults to the machine's disk or memory. */
  readonly origin?: string;
}

/** Far more than anybody writes into a pod; a page's memory is not a machine's disk. */
export const TEXTS = 16_000_000;
/** What a node has for pods. */
const DISK = 94 * 1024 * 1024 * 1024;

export function fileTree(root: Ownership, limit: number = DISK): FileTree {
  return { root: folderNode(root), limit, used: 0, texts: 0 };
}

export function folderNode({ mode, uid, gid }: Ownership): FolderNode {
  return { kind: "folder", mode, uid, gid, entries: new Map() };
}

/** The node at a path below another one; undefined: there is none. */
export function nodeAt(from: TreeNode, path: string): TreeNode | undefined {
  let node: TreeNode | undefined = from;
  for (const name of path.split("/")) {
    if (name === "") continue;
    if (node?.kind !== "folder") return undefined;
    node = entryOf(node, name);
  }
  return node;
}

/** What a folder has under a name: where that is a link, what it leads to. */
function entryOf(folder: FolderNode, name: string): TreeNode | undefined {
  const entry = folder.entries.get(name);
  return entry?.kind === "link" ? nodeAt(folder, entry.target) : entry;
}

/** The folder at a path, made with those above it where there is none; undefined: a file is in the way. */
export function makeFolders(from: TreeNode, path: string, made: Ownership): FolderNode | undefined {
  let node = from;
  for (const name of path.split("/")) {
    if (name === "") continue;
    if (node.kind !== "folder") return undefined;
    let next = entryOf(node, name);
    if (next === undefined) node.entries.set(name, (next = folderNode(made)));
    node = next;
  }
  return node.kind === "folder" ? node : undefined;
}

/** A file system, or what makes it when somebody looks. */
type Mounted = FileTree | (() => FileTree);

/** File systems in the memory of a host since it has power, by the path where they are mounted. */
const mounted = new WeakMap<Host, { readonly boot: number; readonly trees: Map<string, Mounted> }>();

export function mountsOf(host: Host): Map<string, Mounted> {
  const known = mounted.get(host);
  if (known?.boot === host.boots) return known.trees;
  const trees = new Map<string, Mounted>();
  mounted.set(host, { boot: host.boots, trees });
  return trees;
}

/** The volume at a path of a host: mounted there, or on its disk; undefined: there is none of its own. */
export function volumeAt(host: Host, path: string): FileTree | undefined {
  const trees = mountsOf(host);
  const found = trees.get(path);
  if (typeof found !== "function") return found ?? treeOnDisk(host, path);
  const made = found();
  trees.set(path, made);
  return made;
}

function treeOnDisk({ disk }: Host, path: string): FileTree | undefined {
  const found = disk.read(path);
  return typeof found === "object" && found !== null && "root" in found ? (found as FileTree) : undefined;
}
