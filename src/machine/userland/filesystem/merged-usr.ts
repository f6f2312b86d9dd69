/** Adds the merged-`/usr` symlinks to a machine's filesystem. */
import { compareText } from "../../../shared/text/compare";
import { LINKS_INTO_USR as LINKS, machinePath as real } from "../../../shared/text/path";
import type { Folders } from "./files";

export const withMergedUsr = (files: Folders): Folders => ({
  read: (path) => files.read(real(path)),
  content: (path) => files.content(real(path)),
  put: (path, content) => files.put(real(path), content),
  write: (path, text) => files.write(real(path), text),
  remove: (path) => files.remove(real(path)),
  mkdir: (path) => files.mkdir(real(path)),
  rmdir: (path) => files.rmdir(real(path)),
  move: (from, to) => files.move(real(from), real(to)),
  copy: (from, to) => files.copy(real(from), real(to)),
  isFile: (path) => files.isFile(real(path)),
  isFolder: (path) => files.isFolder(real(path)),
  stat: (path) => files.stat(real(path)),
  chmod: (path, mode) => files.chmod?.(real(path), mode),
  chown: (path, uid, gid) => files.chown?.(real(path), uid, gid),
  linkAt: (path) => (LINKS.includes(path) ? `usr${path}` : files.linkAt?.(real(path))),
  list(path) {
    const names = files.list(real(path));
    if (path !== "/") return names;
    const links = LINKS.filter((link) => files.isFolder(real(link))).map((link) => `${link.slice(1)}/`);
    return [...new Set([...links, ...(names ?? [])])].sort(compareText);
  },
});
