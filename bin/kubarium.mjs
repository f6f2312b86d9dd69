#!/usr/bin/env node
// @ts-check
/** The `kubarium` executable. Runs the build from .ci/prepare.mjs; in a checkout, builds it first if it is missing. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { installedCommand, npmScripts, packageVersion } from "./commands.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
const program = new URL("../dist/server/main.mjs", import.meta.url);
const isCheckout = existsSync(new URL("../.ci/prepare.mjs", import.meta.url));

/** @returns {boolean} whether the build succeeded */
function build() {
  if (!isCheckout) {
    process.stderr.write(
      "This installation of Kubarium is incomplete: the build is missing. Reinstall it.\n",
    );
    return false;
  }
  process.stderr.write("Building Kubarium for the first run. This takes about a minute.\n");
  // The program's stdout may be piped, so send build output to stderr.
  return [[".ci/bootstrap.mjs"], [".ci/prepare.mjs", "--always"]].every(
    (args) => spawnSync(process.execPath, args, { cwd: root, stdio: ["ignore", 2, 2] }).status === 0,
  );
}

if (existsSync(program) || build()) {
  /** @type {typeof import("../src/cli/kubarium")} */
  const { kubarium } = await import(program.href);
  const folder = fileURLToPath(new URL("../dist", import.meta.url));
  const subcommand = npmScripts(root, process.cwd());
  const invocation = isCheckout
    ? { command: `${subcommand("start")} --open`, subcommand }
    : { command: installedCommand(root) };
  kubarium(process.argv.slice(2), { ...invocation, version: packageVersion(root), folder, open: true });
} else process.exitCode = 1;
