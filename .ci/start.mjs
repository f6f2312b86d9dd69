#!/usr/bin/env node
// @ts-check
/**
 * Runs `kubarium` (src/cli/kubarium.ts) from source, for `npm start` and the scripts of its subcommands.
 * Commands that serve the page build it first; `--no-build` serves the previous build.
 */
import { execFileSync } from "node:child_process";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { npmScripts, packageVersion } from "../bin/commands.mjs";
import { load } from "./run-ts.mjs";

const NO_BUILD = "--no-build";
const BUILD = ["node_modules/vite/bin/vite.js", "build", "--logLevel", "error"];
const root = fileURLToPath(new URL("..", import.meta.url));
const args = process.argv.slice(2);
const { INIT_CWD: userCwd = process.cwd(), npm_lifecycle_event: script } = process.env;
// npm runs scripts in the package root, but these take paths relative to the user's directory.
if (script === "try" || script === "twin" || script === "test-controller") process.chdir(userCwd);
const subcommand = npmScripts(root, userCwd);
/** @type {typeof import("../src/cli/kubarium")} */
const { kubarium } = await load("src/cli/kubarium.ts");
kubarium(
  args.filter((arg) => arg !== NO_BUILD),
  {
    command: subcommand("start"),
    subcommand,
    version: packageVersion(root),
    folder: path.join(root, "dist"),
    open: false,
    prepare: async () =>
      args.includes(NO_BUILD) ||
      execFileSync(process.execPath, BUILD, { cwd: root, stdio: ["ignore", 2, 2] }),
  },
);
