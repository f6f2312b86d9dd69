#!/usr/bin/env node
// @ts-check
/**
 * Runs each command of `src/machine/userland/testdata/answers.txt` with the real bash, GNU tools, mawk and jq, and
 * records the output below it. Run it manually after adding commands there (`$ …` is enough); no test runs it.
 *
 *   node .ci/record-tool-output.mjs [FOLDER]
 *
 * FOLDER is a chroot with these tools, and requires root. Without it the host's tools are used, whose output may
 * differ. The recorded output is from Debian 13:
 *
 *   apt-get install debootstrap
 *   debootstrap --variant=minbase --include=bc,bsdextrautils,jq,mawk,xxd trixie FOLDER
 *   mount -t proc proc FOLDER/proc
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { load } from "./run-ts.mjs";

const data = fileURLToPath(new URL("../src/machine/userland/testdata", import.meta.url));
const file = path.join(data, "answers.txt");
/** Working directory of each command, reset to the files of `testdata/home`. */
const HOME = "/home/learner";
const ENV = ["PATH=/usr/bin:/bin", `HOME=${HOME}`, "USER=learner", "LC_ALL=C", "TZ=UTC"];

const [root = "/"] = process.argv.slice(2);
const { parseTranscripts, formatTranscripts } = await load("src/testing/harness/transcripts.ts");

/** @param {string} line */
function runCommand(line) {
  const home = path.join(root, HOME);
  rmSync(home, { recursive: true, force: true });
  mkdirSync(path.dirname(home), { recursive: true });
  cpSync(path.join(data, "home"), home, { recursive: true });
  const argv = ["env", "-i", "-C", HOME, ...ENV, "bash", "-c", line];
  const [program = "", ...args] = root === "/" ? argv : ["chroot", root, ...argv];
  const { stdout, stderr, status, error } = spawnSync(program, args, { encoding: "utf8", timeout: 20_000 });
  if (error) throw new Error(`${line}: ${error.message}`);
  return { out: stdout, err: stderr, code: status ?? -1 };
}

const items = parseTranscripts(readFileSync(file, "utf8"));
for (const [i, item] of items.entries())
  if (typeof item !== "string") items[i] = { ...item, ...runCommand(item.line) };
writeFileSync(file, formatTranscripts(items));
