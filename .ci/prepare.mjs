#!/usr/bin/env node
// @ts-check
/**
 * npm runs this before it packs: for `npm pack`, and when somebody installs from a git address. Then `dist/` gets all
 * that the package needs: the page, and the programs with their packages in them. It also runs this after every
 * install in a checkout, where nothing is to be built. `--always` builds whoever asks.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import process from "node:process";
import { fileURLToPath } from "node:url";

/** @param {NodeJS.ProcessEnv} env @param {string} folder of this package @returns {boolean} */
export function isForPackage({ npm_command: command, npm_config_local_prefix: project }, folder) {
  // A git address is packed on the way to the project that asked for it.
  return (command !== "install" && command !== "ci") || project !== folder;
}

function main() {
  const root = fileURLToPath(new URL("..", import.meta.url)).replace(/[\\/]$/, "");
  if (!process.argv.includes("--always") && !isForPackage(process.env, root)) return 0;
  for (const args of [
    // For `npm install -g` of a git address, npm 11 and older install nothing here.
    ...(existsSync(`${root}/node_modules/vite`) ? [] : [[".ci/bootstrap.mjs"]]),
    ["node_modules/vite/bin/vite.js", "build", "--logLevel", "warn"],
    [".ci/bundle.mjs", "--whole", "src/server/kubarium.ts", "dist/server"],
  ]) {
    const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: ["ignore", 2, 2] });
    if (status !== 0) return 1;
  }
  return 0;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) process.exitCode = main();
