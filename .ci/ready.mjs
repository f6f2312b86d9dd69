// @ts-check
/**
 * Prebuilds the simulation for tests as native Node modules, cached by a hash of the sources. Otherwise each test
 * run would first transform over a thousand files.
 */
import { createHash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "vite";
import { engine, currentEngineHash } from "../.config/engine.mjs";
import { kubernetesSchemas } from "../.config/schemas.mjs";
import { sites } from "../.config/sites.mjs";
import { rawText } from "../.config/text.mjs";
import { filesIn, relativePath } from "./files.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url))
  .replaceAll("\\", "/")
  .replace(/\/$/, "");
/** Tests must not mock modules in these folders. */
const FOLDERS = [
  "shared",
  "machine",
  "kubernetes",
  "tools",
  "cluster",
  "world",
  "scene",
  "engine/lazy",
  "app/worker/host",
  "app/worker/pace",
  "app/worker/protocol",
  "testing/harness",
];
/** Inside node_modules, so that vitest externalizes the builds. */
const BUILDS = `${ROOT}/node_modules/.cache/ready`;
/** Retention of old builds, which a concurrent test run may still use. */
const KEEP_MS = 3_600_000;

/** @param {string} folder relative to the root @param {RegExp} names @returns {string[]} matching files, sorted */
const filesNamed = (folder, names) =>
  filesIn(`${ROOT}/${folder}`)
    .map((name) => `${folder}/${name}`)
    .filter((name) => names.test(name));

/** @returns {string[]} */
export const modules = () => FOLDERS.flatMap((folder) => filesNamed(`src/${folder}`, /(?<!\.test|\.d)\.ts$/));

/** @param {readonly string[]} files @returns {Promise<string>} the folder of their build */
async function buildOf(files) {
  const hash = createHash("sha256").update(currentEngineHash());
  for (const file of [
    "package-lock.json",
    ...filesNamed(".ci", /\.mjs$/),
    ...filesNamed(".config", /\.mjs$/),
    ...files,
  ])
    hash.update(`${file}\n`).update(readFileSync(`${ROOT}/${file}`));
  const folder = `${BUILDS}/${hash.digest("hex").slice(0, 16)}`;
  if (existsSync(folder)) return folder;
  mkdirSync(BUILDS, { recursive: true });
  for (const name of readdirSync(BUILDS))
    if (statSync(`${BUILDS}/${name}`).mtimeMs < Date.now() - KEEP_MS)
      rmSync(`${BUILDS}/${name}`, { recursive: true, force: true });
  // Two projects of one process may build at the same time.
  const tempDir = mkdtempSync(`${folder}-`);
  await build({
    configFile: false,
    root: ROOT,
    publicDir: false,
    logLevel: "error",
    plugins: [kubernetesSchemas(), sites(), rawText(), engine()],
    build: {
      ssr: true,
      outDir: tempDir,
      target: "node26",
      minify: false,
      sourcemap: true,
      rolldownOptions: {
        input: [...files],
        treeshake: false,
        preserveEntrySignatures: "strict",
        output: { preserveModules: true, preserveModulesRoot: ROOT, entryFileNames: "[name].mjs" },
      },
    },
  });
  try {
    renameSync(tempDir, folder);
  } catch {
    // A concurrent run finished first.
    rmSync(tempDir, { recursive: true, force: true });
  }
  return folder;
}

/** Resolves imports of the simulation to the prebuilt modules. Watch mode uses the sources. */
export function prebuiltSimulation() {
  /** @type {Set<string>} */
  let files = new Set();
  /** @type {Promise<string> | undefined} */
  let built;
  /** @type {import("vitest/config").Plugin} */
  const plugin = {
    name: "kubarium:ready",
    enforce: "pre",
    apply: (_config, { mode }) => mode === "test",
    configureVitest({ vitest }) {
      if (!vitest.config.watch) files = new Set(modules());
    },
    async resolveId(id, importer) {
      if (files.size === 0 || !(id.startsWith(".") || path.isAbsolute(id))) return undefined;
      const target = path.resolve(path.dirname(importer ?? ""), id);
      const file = relativePath(ROOT, target).replace(/(?:\.ts)?$/, ".ts");
      if (!files.has(file)) return undefined;
      return `${await (built ??= buildOf([...files]))}/${file.replace(/\.ts$/, ".mjs")}`;
    },
  };
  return plugin;
}
