// @ts-check
/**
 * Skips a build whose inputs and output are unchanged. A successful build records a hash of both, so output that is
 * incomplete, edited or from another command never counts as current.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { filesIn } from "./files.mjs";

const INPUTS = [
  ".ci",
  ".config",
  "public",
  "src",
  "index.html",
  "package.json",
  "package-lock.json",
  "tsconfig.json",
  "vite.config.ts",
  // npm's record of the installed versions.
  "node_modules/.package-lock.json",
];

/**
 * @typedef {object} Build
 * @property {string} root of the checkout
 * @property {string} name identifies the build's record
 * @property {string} folder of the output
 * @property {string} [foreign] a subfolder of it that belongs to another build
 * @property {readonly string[]} args for Node
 * @property {string | undefined} [notice] printed before building
 */

/** @param {string} place a file or folder, which may be missing @param {string} [without] a subfolder */
function hashOf(place, without) {
  if (!existsSync(place)) return "missing";
  const hash = createHash("sha256");
  for (const name of statSync(place).isDirectory() ? filesIn(place) : [""]) {
    if (without !== undefined && name.startsWith(`${without}/`)) continue;
    const content = readFileSync(path.join(place, name));
    hash.update(`${name}\n${content.length}\n`).update(content);
  }
  return hash.digest("hex");
}

/** @param {string} root @returns {string} a line for each input */
function describeInputs(root) {
  const files = INPUTS.map((name) => `${name} ${hashOf(path.join(root, name))}`);
  return [`node ${process.version}`, `NODE_ENV ${process.env["NODE_ENV"] ?? ""}`, ...files].join("\n");
}

/** @param {Build} build @returns {"current" | "built" | "failed"} */
export function buildIfChanged({ root, name, folder, foreign, args, notice }) {
  const file = path.join(root, "node_modules/.cache/builds", name);
  const inputs = describeInputs(root);
  const record = () => `${inputs}\noutput ${hashOf(folder, foreign)}\n`;
  if (existsSync(file) && readFileSync(file, "utf8") === record()) return "current";
  if (notice !== undefined) console.error(notice);
  // The program's stdout may be piped, so send the build's output to stderr.
  if (spawnSync(process.execPath, args, { cwd: root, stdio: ["ignore", 2, 2] }).status !== 0) return "failed";
  // If a source changed meanwhile, the output may contain either version.
  if (describeInputs(root) === inputs) {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, record());
  }
  return "built";
}
