// @ts-check
/**
 * Provides `virtual:engine`, a hash of all sources that affect a run. A history uses it to detect whether it was
 * recorded by this build. Also provides `virtual:quickjs`, the one binary among those sources, and
 * `virtual:recorder`, a hash of all sources that affect a slide's recording.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { filesIn, relativePath } from "../.ci/files.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const FOLDERS = [
  "src/machine",
  "src/kubernetes",
  "src/tools",
  "src/cluster",
  "src/world",
  "src/shared",
  "src/engine/lazy",
];
/** Sources of the API schemas. */
const FILES = [".config/schema-facts.txt", ".config/schema-kinds.mjs", ".config/schemas.mjs"];
/** The package that the schema files read. */
const SCHEMA_PACKAGE = "@kubernetes/client-node";
/** These turn a slide's text into its run, and that into frames and responses. */
const RECORDER_FOLDERS = [
  ...[
    "src/scene",
    "src/engine/scenarios",
    "src/app/worker/host",
    "src/app/worker/pace",
    "src/app/worker/protocol",
  ],
  ...["src/app/lessons/format", "src/app/lessons/judge", "src/app/ui/core/moves", "src/app/ui/core/slides"],
  ...["src/app/ui/views/step-queries", "src/app/ui/teach/deck/recordings"],
];
const RECORDER_FILES = [
  ...[
    "session/moment",
    "session/recordings/format",
    "scene/recording",
    "scene/begin-recording",
    "scene/inspect-request",
  ].map((name) => `src/app/ui/core/${name}.ts`),
  ...["written-moment", "kept-slide"].map((name) => `src/app/ui/teach/deck/${name}.ts`),
];
/** The files there whose names end in `query.ts` build the views' queries. */
const VIEWS = "src/app/ui/views";
const ID = "virtual:engine";
const RECORDER_ID = "virtual:recorder";
const QUICKJS_ID = "virtual:quickjs";
const DIGITS = 12;

const quickJsBase64 = () => readFileSync(path.join(ROOT, "node_modules/quickjs-wasi/quickjs.wasm"), "base64");

/** @param {string} file relative to the root, with forward slashes @returns {boolean} */
export function isEngineFile(file) {
  if (FILES.includes(file) || /^src\/world\/[^/]+\/sites\//.test(file)) return true;
  if (!FOLDERS.some((folder) => file.startsWith(`${folder}/`))) return false;
  return /(?<!\.test|\.d)\.ts$/.test(file);
}

/** @param {Iterable<readonly [string, string]>} sources names and contents @returns {string} */
export function hashSources(sources) {
  const hash = createHash("sha256");
  for (const [name, text] of sources) {
    const plain = text.replaceAll("\r\n", "\n");
    hash.update(`${name}\n${plain.length}\n${plain}`);
  }
  return hash.digest("hex").slice(0, DIGITS);
}

/** @returns {string[]} the packages that the simulation is generated from or may import */
export function enginePackages() {
  /** @type {{ zones: { path: string, packages?: string[] }[] }} */
  const { zones } = JSON.parse(readFileSync(path.join(ROOT, ".ci/boundaries.json"), "utf8"));
  const names = zones
    .filter((zone) => !zone.path.endsWith(".test") && isEngineFile(`${zone.path}/any.ts`))
    .flatMap((zone) => zone.packages ?? [])
    .filter((name) => !name.endsWith(":"));
  return [...new Set([SCHEMA_PACKAGE, ...names])].sort((a, b) => (a < b ? -1 : 1));
}

/** @returns {[string, string][]} */
function sources() {
  const inFolders = FOLDERS.flatMap((folder) =>
    filesIn(path.join(ROOT, folder)).map((name) => `${folder}/${name}`),
  );
  const files = [...inFolders, ...FILES].filter(isEngineFile).sort((a, b) => (a < b ? -1 : 1));
  /** @type {{ devDependencies: Record<string, string> }} */
  const { devDependencies } = JSON.parse(readFileSync(path.join(ROOT, "package.json"), "utf8"));
  const versions = enginePackages().map((name) => `${name} ${devDependencies[name]}`);
  return [
    ["packages", versions.join("\n")],
    ["quickjs.wasm", quickJsBase64()],
    ...files.map(
      (file) => /** @type {[string, string]} */ ([file, readFileSync(path.join(ROOT, file), "utf8")]),
    ),
  ];
}

/** @returns {string} the engine hash of the working tree */
export const currentEngineHash = () => hashSources(sources());

/** @param {string} file relative to the root, with forward slashes @returns {boolean} */
const isRecorderFile = (file) =>
  RECORDER_FILES.includes(file) ||
  (file.startsWith(`${VIEWS}/`) && file.endsWith("query.ts")) ||
  (RECORDER_FOLDERS.some((folder) => file.startsWith(`${folder}/`)) && /(?<!\.test|\.d)\.ts$/.test(file));

/** @returns {{ engine: string, recorder: string }} the hashes of the working tree */
function currentRecorderHashes() {
  const inFolders = [...RECORDER_FOLDERS, VIEWS].flatMap((folder) =>
    filesIn(path.join(ROOT, folder)).map((name) => `${folder}/${name}`),
  );
  const files = [...new Set([...inFolders, ...RECORDER_FILES])]
    .filter(isRecorderFile)
    .sort((a, b) => (a < b ? -1 : 1));
  const texts = new Map(files.map((file) => [file, readFileSync(path.join(ROOT, file), "utf8")]));
  const engine = currentEngineHash();
  return { engine, recorder: hashSources(texts.set("engine", engine)) };
}

/** @returns {import("vite").Plugin} */
export function engine() {
  return {
    name: "kubarium:engine",
    resolveId: (id) => ([ID, QUICKJS_ID, RECORDER_ID].includes(id) ? `\0${id}` : undefined),
    load(id) {
      if (id === `\0${QUICKJS_ID}`) return `export default "${quickJsBase64()}";`;
      if (id === `\0${RECORDER_ID}`) return `export default ${JSON.stringify(currentRecorderHashes())};`;
      return id === `\0${ID}` ? `export default ${JSON.stringify(currentEngineHash())};` : undefined;
    },
    hotUpdate({ file, modules }) {
      const name = relativePath(ROOT, file);
      const ids = isEngineFile(name) ? [ID, RECORDER_ID] : isRecorderFile(name) ? [RECORDER_ID] : [];
      const own = ids.flatMap((id) => this.environment.moduleGraph.getModuleById(`\0${id}`) ?? []);
      return own.length === 0 ? undefined : [...modules, ...own];
    },
  };
}
