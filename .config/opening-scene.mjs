// @ts-check
/** Embeds the default cluster's first snapshot in index.html, so that the page can draw it before the worker runs. */
import { execFile } from "node:child_process";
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
import path from "node:path";
import process from "node:process";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { currentEngineHash, hashSources } from "./engine.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const CACHE = path.join(ROOT, "node_modules/.cache/opening-scene");
const ENTRY = "src/app/worker/host/opening-snapshot.ts";
/** Folders that the entry may import, apart from those in the engine's hash. */
const FOLDERS = ["src/scene", "src/engine/scenarios", "src/app/worker"];
const PRINT =
  "import(process.argv[1]).then((entry) => process.stdout.write(entry.serializeOpeningSnapshot()))";

/** @returns {string} */
function sourceHash() {
  const files = FOLDERS.flatMap((folder) =>
    readdirSync(path.join(ROOT, folder), { recursive: true, encoding: "utf8" })
      .filter((name) => /(?<!\.test)\.ts$/.test(name))
      .map((name) => path.join(folder, name)),
  );
  const sources = new Map(files.map((file) => [file, readFileSync(path.join(ROOT, file), "utf8")]));
  return hashSources(sources.set("engine", currentEngineHash()));
}

/** @param {string[]} args @returns {Promise<string>} the standard output */
const runNode = async (...args) => (await promisify(execFile)(process.execPath, args, { cwd: ROOT })).stdout;

/** @returns {Promise<string>} the snapshot as JSON, computed only if its sources have changed */
async function loadSnapshot() {
  const cached = path.join(CACHE, `${sourceHash()}.json`);
  if (!existsSync(cached)) {
    mkdirSync(CACHE, { recursive: true });
    const tempDir = mkdtempSync(`${cached}-`);
    try {
      await runNode(".ci/bundle.mjs", ENTRY, tempDir);
      const result = path.join(tempDir, "snapshot.json");
      writeFileSync(result, await runNode("-e", PRINT, pathToFileURL(path.join(tempDir, "main.mjs")).href));
      // Renaming is atomic, so a concurrent build never reads a partial file.
      renameSync(result, cached);
    } finally {
      rmSync(tempDir, { recursive: true, force: true });
    }
  }
  return readFileSync(cached, "utf8");
}

/** @returns {import("vite").Plugin} */
export function openingScene() {
  return {
    name: "kubarium:opening-scene",
    // A data block is not executed, so the content security policy needs no entry for it.
    transformIndexHtml: async () => [
      {
        tag: "script",
        attrs: { type: "application/json", id: "opening-scene" },
        children: (await loadSnapshot()).replaceAll("<", "\\u003c"),
        injectTo: "body",
      },
    ],
  };
}
