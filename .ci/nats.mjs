#!/usr/bin/env node
// @ts-check
/**
 * Provides a NATS server for tests, from PATH or from Debian's package. The package is extracted, since installing
 * it would start a service open to the network. Without a server those tests are skipped.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { CACHE } from "./clients.mjs";
import { onPath } from "./engines.mjs";
import { isMain } from "./files.mjs";

const NAME = "nats-server";
const FETCHED = path.join(CACHE, NAME);

/** @returns {string | undefined} */
export const natsServerPath = () => onPath(NAME) ?? (existsSync(FETCHED) ? FETCHED : undefined);

const CONF = fileURLToPath(new URL("../src/cli/server/class/nats.conf", import.meta.url));
const START_MS = 60_000;

/** The users in nats.conf, as environment variables for `kubarium class`. */
export const NATS_USERS = { NATS_TEACHER: "teacher:change-me", NATS_STUDENT: "student:change-me-too" };

/**
 * Starts NATS on loopback with the documented configuration.
 * @param {string} folder data directory @param {string} port WebSocket port; -1 for any free one
 * @returns {Promise<{ address: string, stop: () => Promise<void> }>}
 */
export async function startNats(folder, port = "-1") {
  const conf = readFileSync(CONF, "utf8")
    .replace("port: 4222", "port: -1")
    .replace("port: 8443", `port: ${port}`);
  // Have the server write its ports to a file.
  writeFileSync(path.join(folder, "nats.conf"), `${conf}\nports_file_dir: ${JSON.stringify(folder)}\n`);
  const child = spawn(natsServerPath() ?? NAME, ["-c", "nats.conf"], { cwd: folder, stdio: "ignore" });
  const ended = once(child, "close");
  const stop = async () => {
    child.kill();
    await ended;
  };
  for (const until = Date.now() + START_MS; Date.now() < until; await sleep(50)) {
    const file = readdirSync(folder).find((name) => name.endsWith(`_${child.pid}.ports`));
    const ports = file === undefined ? "" : readFileSync(path.join(folder, file), "utf8");
    if (ports !== "") return { address: JSON.parse(ports).websocket[0], stop };
  }
  await stop();
  throw new Error(`${NAME} did not start`);
}

/** @param {string} command @param {string[]} args @param {string} cwd */
const run = (command, args, cwd) => spawnSync(command, args, { cwd, stdio: "ignore" }).status === 0;

function fetchServer() {
  const folder = mkdtempSync(path.join(tmpdir(), "kubarium-nats-"));
  try {
    const download = () => run("apt-get", ["download", NAME], folder);
    // The package lists may be missing or stale.
    if (!download() && !(run("apt-get", ["update"], folder) && download())) return;
    const archive = readdirSync(folder)[0] ?? "";
    if (!run("dpkg-deb", ["-x", archive, "."], folder)) return;
    mkdirSync(CACHE, { recursive: true });
    // Copy first: the cache may be on another file system.
    const found = path.join(folder, "usr/sbin", NAME);
    if (run("cp", [found, `${FETCHED}.part`], folder)) renameSync(`${FETCHED}.part`, FETCHED);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

if (isMain(import.meta.url) && natsServerPath() === undefined) {
  if (process.argv.includes("--install")) fetchServer();
  if (natsServerPath() === undefined)
    console.log(`[clients] no ${NAME}: tests with it are skipped. With apt, \`npm run setup\` downloads it.`);
}
