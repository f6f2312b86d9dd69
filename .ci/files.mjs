// @ts-check
/** File paths that compare alike on every system. */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";

/** @param {string} folder @param {string} file @returns {string} with forward slashes */
export const relativePath = (folder, file) => path.relative(folder, file).replaceAll(path.sep, "/");

/**
 * Lists files recursively, without those that the macOS Finder leaves in folders.
 * @param {string} folder @returns {string[]} relative to it, sorted
 */
export const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== ".DS_Store")
    .map((entry) => relativePath(folder, path.join(entry.parentPath, entry.name)))
    .sort();

/**
 * Node resolves links in a module's URL but not in its arguments, so they differ below a junction on Windows.
 * @param {string} url of a module @returns {boolean} whether Node was started with it
 */
export function isMain(url) {
  const [, script = ""] = process.argv;
  return existsSync(script) && realpathSync(script) === fileURLToPath(url);
}
