#!/usr/bin/env node
// @ts-check
/**
 * `node .ci/run-ts.mjs ENTRY ARGS…` runs a TypeScript program in this process, so that it receives signals. Bundling
 * (bundle.mjs) runs in a child process, to keep it out of the program's heap.
 */
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { fileURLToPath, pathToFileURL } from "node:url";

/** @param {string} entry relative to the root @returns {Promise<any>} the program's exports */
export async function load(entry) {
  const root = fileURLToPath(new URL("..", import.meta.url));
  const outDir = path.join(root, "node_modules/.cache/run-ts", String(process.pid));
  const bundler = fileURLToPath(new URL("bundle.mjs", import.meta.url));
  const bundled = spawnSync(process.execPath, [bundler, path.resolve(root, entry), outDir], {
    cwd: root,
    // The program's stdout may be piped, so send the bundler's output to stderr.
    stdio: ["ignore", 2, 2],
  });
  process.on("exit", () => rmSync(outDir, { recursive: true, force: true }));
  if (bundled.status !== 0) process.exit(1);
  process.setSourceMapsEnabled(true);
  return import(pathToFileURL(path.join(outDir, "main.mjs")).href);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [entry, ...args] = process.argv.slice(2);
  if (!entry) {
    console.error("usage: run-ts.mjs ENTRY ARGS…");
    process.exit(2);
  }
  process.argv = [process.execPath, entry, ...args];
  await load(entry);
}
