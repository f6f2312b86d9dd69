#!/usr/bin/env node
// @ts-check
/**
 * The NATS server that tests start: the one on the path, or the one in Debian's package. That is taken out of it, not
 * installed: the package would also start a service that is open to the network. Without it those tests are skipped.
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
import { onPath } from "./firefox.mjs";

const NAME = "nats-server";
const FETCHED = path.join(CACHE, NAME);

/** @returns {string | undefined} */
export const natsServerPath = () => onPath(NAME) ?? (existsSync(FETCHED) ? FETCHED : undefined);

const CONF = fileURLToPath(new URL("../src/server/class/nats.conf", import.meta.url));
const START_MS = 60_000;

/** Users of that configuration, as `kubarium class` takes them. */
export const NATS_USERS = { NATS_TEACHER: "teacher:change-me", NATS_STUDENT: "student:change-me-too" };

/**
 * Starts it with the configuration that the documentation names, on loopback.
 * @param {string} folder for what it keeps @param {string} port of its WebSocket; -1 for any free one
 * @returns {Promise<{ address: string, stop: () => Promise<void> }>}
 */
export async function startNats(folder, port = "-1") {
  const conf = readFileSync(CONF, "utf8")
    .replace("port: 4222", "port: -1")
    .replace("port: 8443", `port: ${port}`);
  // It writes the ports into a file.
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
    // The lists of packages may be missing or old.
    if (!download() && !(run("apt-get", ["update"], folder) && download())) return;
    const archive = readdirSync(folder)[0] ?? "";
    if (!run("dpkg-deb", ["-x", archive, "."], folder)) return;
    mkdirSync(CACHE, { recursive: true });
    // Another file system may be there.
    const found = path.join(folder, "usr/sbin", NAME);
    if (run("cp", [found, `${FETCHED}.part`], folder)) renameSync(`${FETCHED}.part`, FETCHED);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url) && natsServerPath() === undefined) {
  console.log(`[clients] ${NAME}`);
  fetchServer();
  if (natsServerPath() === undefined) console.log(`[clients] no ${NAME}: tests with it are skipped`);
}
