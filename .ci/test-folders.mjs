// @ts-check
/** Resolves the folder arguments of `npm test`. */
import { existsSync } from "node:fs";
import path from "node:path";

/** @param {string} arg with or without `src/` @returns {string | undefined} the folder, if it exists */
export function folderOf(arg) {
  const folder = path.posix.join("src", arg.replaceAll("\\", "/").replace(/^(?:\.\/)?src\//, ""), "/");
  return existsSync(folder) ? folder : undefined;
}
