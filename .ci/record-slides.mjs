#!/usr/bin/env node
// @ts-check
/**
 * Adds the recordings of the built-in lectures to the built page in `dist/`. Each is made only if its key is new, in
 * a thread for each core.
 */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import process from "node:process";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isMainThread, Worker, workerData } from "node:worker_threads";
import { buildIfChanged } from "./build-cache.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const ENTRY = "src/app/ui/pages/record-lectures/main.ts";
const PROGRAM = path.join(ROOT, "node_modules/.cache/record-lectures");
/** The tests of the lectures read it too. */
const CACHE = path.join(ROOT, "node_modules/.cache/recordings");
/** Each thread holds a simulation of its own. */
const MAX_THREADS = 4;
/** The page lists the files, so their names are short. */
const NAME_LENGTH = 10;

/** @param {string} key @returns {string} */
const cached = (key) => path.join(CACHE, `${key}.txt`);

/** @returns {Promise<any>} the exports of `ENTRY` */
function loadProgram() {
  // The page's modules ask for these as they load. Node's own `localStorage` would print a warning.
  Object.assign(globalThis, {
    matchMedia: () => ({ matches: false }),
    requestAnimationFrame: () => 0,
    localStorage: undefined,
  });
  return import(pathToFileURL(path.join(PROGRAM, "main.mjs")).href);
}

/** @param {{ keys: string[], next: Int32Array }} work `next` is shared by all threads */
async function recordInThread({ keys, next }) {
  const { listSlides, recordSlide } = await loadProgram();
  const slides = await listSlides();
  for (let key; (key = keys[Atomics.add(next, 0, 1)]) !== undefined;) {
    const partial = `${cached(key)}.${process.pid}`;
    writeFileSync(partial, await recordSlide(slides.get(key)));
    renameSync(partial, cached(key));
  }
}

/** @param {string[]} keys */
function recordAll(keys) {
  const work = { keys, next: new Int32Array(new SharedArrayBuffer(4)) };
  const threads = Array.from(
    { length: Math.min(MAX_THREADS, availableParallelism(), keys.length) },
    () => new Worker(new URL(import.meta.url), { workerData: work, resourceLimits: { stackSizeMb: 8 } }),
  );
  return Promise.all(
    threads.map((thread) => new Promise((resolve, reject) => thread.on("exit", resolve).on("error", reject))),
  );
}

async function main() {
  const args = [".ci/bundle.mjs", ENTRY, PROGRAM];
  if (buildIfChanged({ root: ROOT, name: "record-lectures", folder: PROGRAM, args }) === "failed")
    process.exit(1);
  const { listSlides, BUILT_FOLDER, BUILT_META } = await loadProgram();
  /** @type {string[]} */
  const keys = [...(await listSlides()).keys()];
  mkdirSync(CACHE, { recursive: true });
  const current = new Set(keys.map(cached));
  for (const file of readdirSync(CACHE).map((name) => path.join(CACHE, name)))
    if (!current.has(file)) rmSync(file);
  const missing = keys.filter((key) => !existsSync(cached(key)));
  if (missing.length > 0) console.error(`Recording ${missing.length} slides. This takes a few minutes.`);
  await recordAll(missing);

  const folder = path.join(ROOT, "dist", BUILT_FOLDER);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const names = keys.map((key) => {
    const name = key.slice(0, NAME_LENGTH);
    copyFileSync(cached(key), path.join(folder, `${name}.txt`));
    return name;
  });
  const page = path.join(ROOT, "dist/index.html");
  const html = readFileSync(page, "utf8").replace(new RegExp(`<meta name="${BUILT_META}"[^>]*>`), "");
  writeFileSync(
    page,
    html.replace("</head>", `<meta name="${BUILT_META}" content="${names.join(" ")}"></head>`),
  );
}

await (isMainThread ? main() : recordInThread(workerData));
// The page's modules have opened channels to other tabs.
process.exit();
