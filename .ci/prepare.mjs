#!/usr/bin/env node
// @ts-check
/**
 * npm's `prepare` script. For `npm pack` and installs from a git URL, builds the page, the CLI and the library
 * into `dist/`. npm also runs it after each install in a checkout, where it does nothing. `--always` forces a build.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { isMain } from "./files.mjs";

/** @param {NodeJS.ProcessEnv} env @param {string} folder of this package @returns {boolean} */
export function isForPackage({ npm_command: command, npm_config_local_prefix: project }, folder) {
  // When installing from a git URL, the local prefix is the dependent project.
  return (command !== "install" && command !== "ci") || project !== folder;
}

function main() {
  const root = fileURLToPath(new URL("..", import.meta.url)).replace(/[\\/]$/, "");
  if (!process.argv.includes("--always") && !isForPackage(process.env, root)) return 0;
  for (const args of [
    // npm 11 and older install no dependencies here for `npm install -g` of a git URL.
    ...(existsSync(`${root}/node_modules/vite`) ? [] : [[".ci/bootstrap.mjs"]]),
    ["node_modules/vite/bin/vite.js", "build", "--logLevel", "warn"],
    [".ci/bundle.mjs", "--whole", "src/cli/kubarium.ts", "dist/server", "src/cli/library"],
  ]) {
    const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: ["ignore", 2, 2] });
    if (status !== 0) return 1;
  }
  return 0;
}

if (isMain(import.meta.url)) process.exitCode = main();
