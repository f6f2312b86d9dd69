#!/usr/bin/env node
// @ts-check
/**
 * Enforces gzipped size budgets for the page's first load, the worker, and the total of the worker's lazy chunks. Also
 * checks that each lazy part is a chunk, and that the worker contains no React and the page no simulation code.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { gzipSync } from "node:zlib";
import { isMain } from "./files.mjs";

const FIRST_LOAD_KIB = 345;
/** The document, which every device fetches in addition to the scripts and styles of the first load. */
const HTML_KIB = 11;
/** Phones skip this chunk; all other devices fetch it immediately. */
const DESKTOP_STAGE_CHUNK = "stage";
/**
 * Covers everything needed to run a cluster on the stage. The headroom is for behaviour that needs no input: code
 * triggered by a request or shell command belongs in `src/engine/lazy/parts`.
 */
const WORKER_KIB = 420;
/** QuickJS, which the worker fetches when a controller starts. */
const WASM_KIB = 305;
/** All chunks that the worker fetches after the stage opens. */
const LAZY_KIB = 1660;
/** `kubarium.html`, as it is. */
const ONE_FILE_MB = 9;
/** Each file in this folder must become one of those chunks. */
const PARTS_FOLDER = "src/engine/lazy/parts";

/** Strings that survive minification and must appear on one side only. */
const PAGE_MARKERS = ["react.transitional.element", "react-flow__"];
const WORKER_MARKERS = ["Operation cannot be fulfilled on", "too old resource version"];

/** @param {string} html @returns {string[]} scripts and styles that are fetched before anything runs */
export function eagerAssets(html) {
  /** @type {string[]} */
  const found = [];
  for (const [tag] of html.matchAll(/<(?:script|link)\b[^>]*>/g)) {
    const url = /\b(?:src|href)="([^"]+)"/.exec(tag)?.[1];
    const loads = tag.startsWith("<script") || /rel="(?:modulepreload|stylesheet)"/.test(tag);
    if (url && loads) found.push(url);
  }
  return found;
}

/** @param {string} code @returns {string[]} relative URLs of the workers that a script starts */
export function workerAssets(code) {
  return [...code.matchAll(/new Worker\(\s*(?:new URL\(\s*)+["'`]([^"'`]+)["'`]/g)].map(
    ([, url = ""]) => url,
  );
}

/** @param {string} code @returns {string[]} the chunks that a built script cannot start without */
export function staticImports(code) {
  return [...code.matchAll(/(?:\bfrom|\bimport)\s*["'](\.[^"']+)["']/g)].map(([, url = ""]) => url);
}

/** @param {string} code @returns {string[]} the chunks that a built script may fetch later */
export function dynamicImports(code) {
  return [...code.matchAll(/\bimport\(\s*["'`](\.[^"'`]+)["'`]/g)].map(([, url = ""]) => url);
}

/** @param {string} file @returns {string} a chunk's name without folder and hash */
export function chunkName(file) {
  return path.basename(file, ".js").replace(/-[\w-]{8}$/, "");
}

/** @param {string[]} files */
const gzipKib = (files) => files.reduce((sum, file) => sum + gzipSync(readFileSync(file)).length, 0) / 1024;

/** @param {string} entry @param {Set<string>} [seen] @returns {string[]} the file and all it imports statically */
function closure(entry, seen = new Set()) {
  if (seen.has(entry)) return [];
  seen.add(entry);
  const imported = staticImports(readFileSync(entry, "utf8")).map((url) =>
    path.join(path.dirname(entry), url),
  );
  return [entry, ...imported.flatMap((file) => closure(file, seen))];
}

/** @param {string[]} files @returns {string[]} the chunks that these scripts may fetch later */
const lazyEntries = (files) =>
  files.flatMap((file) =>
    dynamicImports(readFileSync(file, "utf8")).map((url) => path.join(path.dirname(file), url)),
  );

/**
 * A small part could be merged into the worker without breaking its budget.
 * @param {string[]} parts source files @param {string[]} chunks built files that load lazily
 * @returns {string[]} a problem for each part that is not among the chunks
 */
export function mergedParts(parts, chunks) {
  const names = new Set(chunks.map(chunkName));
  return parts
    .map((part) => path.basename(part, ".ts"))
    .filter((name) => !names.has(name))
    .map((name) => `the part "${name}" is not a lazy chunk of the worker`);
}

/**
 * Throws if the chunk was renamed, since the first load would then be measured without it.
 * @param {string[]} chunks built files that the page may fetch later @returns {string[]} those of the desktop's map
 */
export function stageChunks(chunks) {
  const found = chunks.filter((file) => chunkName(file) === DESKTOP_STAGE_CHUNK);
  if (found.length === 0) throw new Error(`the page loads no chunk named "${DESKTOP_STAGE_CHUNK}"`);
  return found;
}

/** @param {string} dist @returns {string[]} broken budgets */
function check(dist) {
  /** @type {string[]} */
  const problems = [];
  const first = eagerAssets(readFileSync(path.join(dist, "index.html"), "utf8")).map((url) =>
    path.join(dist, url),
  );
  const begun = new Set(first);
  const stages = stageChunks(lazyEntries(first.filter((file) => file.endsWith(".js")))).flatMap((file) =>
    closure(file, begun),
  );
  const page = [...first, ...stages];
  const scripts = page.filter((file) => file.endsWith(".js"));
  const workers = scripts.flatMap((file) =>
    workerAssets(readFileSync(file, "utf8")).map((url) => path.join(path.dirname(file), url)),
  );
  const worker = workers.flatMap((file) => closure(file));
  if (worker.length === 0) problems.push("the page starts no worker");
  const loaded = new Set(worker);
  const parts = lazyEntries(worker).filter((file) => !loaded.has(file));
  problems.push(...mergedParts(readdirSync(PARTS_FOLDER), parts));
  const lazy = parts.flatMap((file) => closure(file, loaded));
  const assets = readdirSync(path.join(dist, "assets")).map((name) => path.join(dist, "assets", name));
  const sizes = [
    { name: "first load on a phone", kib: gzipKib(first), limit: FIRST_LOAD_KIB - 64 },
    { name: "first load", kib: gzipKib(page), limit: FIRST_LOAD_KIB },
    {
      name: "index.html with the opening scene",
      kib: gzipKib([path.join(dist, "index.html")]),
      limit: HTML_KIB,
    },
    { name: "worker", kib: gzipKib(worker), limit: WORKER_KIB },
    { name: "lazy parts of the worker", kib: gzipKib(lazy), limit: LAZY_KIB },
    { name: "WebAssembly", kib: gzipKib(assets.filter((file) => file.endsWith(".wasm"))), limit: WASM_KIB },
  ];
  for (const { name, kib, limit } of sizes) {
    console.log(`${name}: ${kib.toFixed(1)} KiB gzip of ${limit}, ${(limit - kib).toFixed(1)} free`);
    if (kib > limit) problems.push(`${name} is ${(kib - limit).toFixed(1)} KiB over its budget`);
  }
  const oneFileMb = statSync(path.join(dist, "kubarium.html")).size / 1e6;
  console.log(`kubarium.html: ${oneFileMb.toFixed(2)} MB of ${ONE_FILE_MB}`);
  if (oneFileMb > ONE_FILE_MB) problems.push("kubarium.html is over its budget");
  for (const [name, files, foreign, own] of /** @type {const} */ ([
    ["worker", worker, PAGE_MARKERS, WORKER_MARKERS],
    ["page", scripts, WORKER_MARKERS, PAGE_MARKERS],
  ])) {
    const code = files.map((file) => readFileSync(file, "utf8")).join("\n");
    for (const text of foreign) if (code.includes(text)) problems.push(`the ${name} holds "${text}"`);
    // A stale marker would make this check pass vacuously.
    for (const text of own)
      if (files.length && !code.includes(text)) problems.push(`no "${text}" in the ${name}`);
  }
  return problems;
}

if (isMain(import.meta.url)) {
  const problems = check("dist");
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
