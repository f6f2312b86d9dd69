/** Helpers for file paths and path-like ids such as `namespace/name` and `host/process`. */

/** Returns the part before the first slash, or the whole id if there is none. */
export function firstPart(id: string): string {
  const slash = id.indexOf("/");
  return slash < 0 ? id : id.slice(0, slash);
}

/** Returns the part after the first slash, or the whole id if there is none. */
export const afterFirst = (id: string): string => id.slice(id.indexOf("/") + 1);

/** Returns the part after the last slash. */
export const baseName = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

/** Returns the part up to and including the last slash, or "" if there is none. */
export const directoryOf = (path: string): string => path.slice(0, path.lastIndexOf("/") + 1);

/** Returns a normalized absolute path, without `.`, `..`, or double or trailing slashes. */
export function resolvePath(folder: string, path: string): string {
  const parts: string[] = [];
  for (const part of (path.startsWith("/") ? path : `${folder}/${path}`).split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return `/${parts.join("/")}`;
}

/** True if `path` is `folder` or is inside it. */
export const isBelow = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(folder === "/" ? "/" : `${folder}/`);

/** As on Debian, these folders are symlinks to their counterparts in `/usr`. */
export const LINKS_INTO_USR: readonly string[] = ["/bin", "/lib", "/sbin"];

/** Resolves the `/usr` symlinks in a machine's path. */
export const machinePath = (path: string): string =>
  LINKS_INTO_USR.some((link) => isBelow(path, link)) ? `/usr${path}` : path;
