#!/usr/bin/env node
// @ts-check
/**
 * `node .ci/run-ts.mjs ENTRY ARGS…` runs a TypeScript program in this process, so that it receives signals. Bundling
 * (bundle.mjs) runs in a child process, to keep it out of the program's heap.
 */
import { rmSync } from "node:fs";
import { cp, rm } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { fileURLToPath, pathToFileURL } from "node:url";
import { buildIfChanged } from "./build-cache.mjs";
import { isMain, relativePath } from "./files.mjs";

/**
 * Each process runs its own copy of the last bundle, so that a later build cannot remove a chunk that it still needs.
 * @param {string} entry relative to the root @param {string} [notice] printed if it must be bundled
 * @returns {Promise<any>} the program's exports
 */
export async function load(entry, notice) {
  const root = fileURLToPath(new URL("..", import.meta.url));
  const source = path.resolve(root, entry);
  const name = relativePath(root, source).replaceAll(/\W/g, "-");
  const cache = path.join(root, "node_modules/.cache/run-ts");
  const [last, folder] = [path.join(cache, name), path.join(cache, String(process.pid))];
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  // A change outside `src` would go unnoticed, so such an entry is always bundled.
  if (name.startsWith("src-")) await tryCopy(last, folder);
  const result = buildIfChanged({ root, name, folder, args: [".ci/bundle.mjs", source, folder], notice });
  if (result === "failed") process.exit(1);
  if (result === "built") await tryCopy(folder, last);
  process.setSourceMapsEnabled(true);
  return import(pathToFileURL(path.join(folder, "main.mjs")).href);
}

/** A missing or incomplete copy only causes a new build. @param {string} from @param {string} to */
const tryCopy = (from, to) =>
  rm(to, { recursive: true, force: true })
    .then(() => cp(from, to, { recursive: true }))
    .catch(() => {});

if (isMain(import.meta.url)) {
  const [entry, ...args] = process.argv.slice(2);
  if (!entry) {
    console.error("usage: run-ts.mjs ENTRY ARGS…");
    process.exit(2);
  }
  process.argv = [process.execPath, entry, ...args];
  await load(entry);
}
