/** Files as programs see them, on a machine's disk and inside a container. Paths are absolute: see `resolvePath`. */

import type { Micros } from "../../kernel/time";

export { FileError } from "../io";

/** What is known of a file or folder beside what it holds. */
export interface FileStat {
  readonly kind: "file" | "folder" | "link" | "device";
  /** Permission bits. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly size: number;
  /** When a program in a container has last written it. Other files keep no times. */
  readonly changed?: Micros | undefined;
}

/** What is known of a name itself: of a link, not of what that leads to. */
export function statOf(files: Pick<Folders, "stat" | "linkAt">, path: string): FileStat | undefined {
  const [stat, target] = [files.stat(path), files.linkAt?.(path)];
  return stat === undefined || target === undefined
    ? stat
    : { ...stat, kind: "link", mode: 0o777, size: target.length };
}

/** May a user read (4), write (2) or run (1) something? */
export function mayDo(
  { uid, gid, groups }: { readonly uid: number; readonly gid: number; readonly groups: readonly number[] },
  stat: FileStat,
  wish: number,
): boolean {
  // Nothing holds root back, but that it cannot run what nobody can.
  if (uid === 0) return wish !== 1 || (stat.mode & 0o111) !== 0;
  const shift = stat.uid === uid ? 6 : stat.gid === gid || groups.includes(stat.gid) ? 3 : 0;
  return ((stat.mode >> shift) & wish) !== 0;
}

/** What can be read and written. Whatever changes a file may throw a `FileError`. */
export interface Files {
  /** Text of a file; undefined when there is none, or it is a folder. */
  read(path: string): string | undefined;
  /** What a file holds: text, or what only the programs read that write such files; undefined when there is none. */
  content(path: string): unknown;
  /** Writes a file that is no text, making its folders. */
  put(path: string, content: object): void;
  /** Writes a file, making its folders. */
  write(path: string, text: string): void;
  /** Removes a file. @returns whether there was one */
  remove(path: string): boolean;
  /** Names in a folder, sorted, folders with a trailing slash; undefined when there is no such folder. */
  list(path: string): readonly string[] | undefined;
}

/** Files, and the folders that they lie in. */
export interface Folders extends Files {
  mkdir(path: string): void;
  /** Removes an empty folder, or with all that is in it. */
  rmdir(path: string): void;
  /** Moves a file, or a folder with all that is in it, to a path that is free or a file's. */
  move(from: string, to: string): void;
  /** Copies a file or folder recursively. The target must be absent or a file. */
  copy(from: string, to: string): void;
  /** Is there a file? */
  isFile(path: string): boolean;
  isFolder(path: string): boolean;
  /** undefined: there is nothing of this name. */
  stat(path: string): FileStat | undefined;
  /** Capacity in bytes of the file system at `path`. Undefined for the machine's own disk. */
  capacityAt?(path: string): number | undefined;
  /** Absent: these files have no permissions of their own. */
  chmod?(path: string, mode: number): void;
  /** Sets a file's modification time. Absent if the file system has no timestamps. */
  stamp?(path: string, time: Micros): void;
  /** undefined: as it was. */
  chown?(path: string, uid: number | undefined, gid: number | undefined): void;
  /** Puts something where something has to be; false: it is known what is here, and that is nothing. */
  suppose?(path: string, kind: "file" | "folder"): boolean;
  /** Is it certain that the folder of a file is not there? Where it is not, writing the file makes the folder. */
  lacksFolderOf?(path: string): boolean;
  /** A symlink's raw target, or undefined if `path` is not a link. All other methods follow links. */
  linkAt?(path: string): string | undefined;
  /** Makes a symbolic link; absent: there are none. */
  link?(target: string, path: string): void;
  /** Lays a folder of other files over a path; absent: nothing can be mounted here. */
  mount?(path: string, files: Folders, folder: string, readOnly?: boolean): void;
}

/** What the file of a program holds: no text. */
export class ProgramFile {
  readonly size = 300_000;
}

/** That of a release of Kubernetes, as it can be downloaded, too. */
export class ReleasedFile extends ProgramFile {
  readonly #text: () => string;

  constructor(text: () => string) {
    super();
    this.#text = text;
  }

  asText(): string {
    return this.#text();
  }
}

/** What that of one holds that was installed later. */
export const INSTALLED = new ProgramFile();

/** The name of a user or of a group; empty: it has none here. */
export function nameOf(files: Files, id: number, table = "/etc/passwd"): string {
  const line = files
    .read(table)
    ?.split("\n")
    .find((one) => one.split(":")[2] === String(id));
  return line?.split(":")[0] ?? (id === 0 ? "root" : "");
}

/** The interpreter and argument from a script's shebang, if it has one. */
export function interpreterOf(text: string): readonly string[] | undefined {
  // A line of Windows keeps its end: there is no such program, as many have wondered.
  const [, interpreter, argument] = /^#![ \t]*([^ \t\n]+)(?:[ \t]+([^\n]*[^ \t\n]))?/.exec(text) ?? [];
  if (interpreter === undefined) return undefined;
  return argument === undefined ? [interpreter] : [interpreter, argument];
}
