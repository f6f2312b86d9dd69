// @ts-check
/**
 * Which build of the simulation this is: `virtual:engine` is a hash over all that decides how a run goes. So a
 * history can tell whether it was lived by this very build.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const FOLDERS = ["src/sim", "src/world", "src/shared", "src/late"];
/** The types of the API are made of these. */
const FILES = [".ci/schema-facts.txt", ".ci/schema-kinds.mjs", ".ci/schemas.mjs"];
/** These files read it. */
const SCHEMA_PACKAGE = "@kubernetes/client-node";
const ID = "virtual:engine";
const DIGITS = 12;

/** @param {string} file as from the root, with slashes @returns {boolean} */
export function isOfEngine(file) {
  if (FILES.includes(file) || /^src\/world\/[^/]+\/sites\//.test(file)) return true;
  if (!FOLDERS.some((folder) => file.startsWith(`${folder}/`))) return false;
  return /(?<!\.test|\.d)\.ts$/.test(file) && !file.startsWith("src/sim/testing/");
}

/** @param {Iterable<readonly [string, string]>} sources names and texts @returns {string} */
export function engineOf(sources) {
  const hash = createHash("sha256");
  for (const [name, text] of sources) {
    const plain = text.replaceAll("\r\n", "\n");
    hash.update(`${name}\n${plain.length}\n${plain}`);
  }
  return hash.digest("hex").slice(0, DIGITS);
}

/** @returns {string[]} the packages that the simulation is made of, or may import */
export function enginePackages() {
  /** @type {{ zones: { path: string, packages?: string[] }[] }} */
  const { zones } = JSON.parse(readFileSync(path.join(ROOT, ".ci/boundaries.json"), "utf8"));
  const names = zones
    .filter((zone) => !zone.path.endsWith(".test") && isOfEngine(`${zone.path}/any.ts`))
    .flatMap((zone) => zone.packages ?? [])
    .filter((name) => !name.endsWith(":"));
  return [...new Set([SCHEMA_PACKAGE, ...names])].sort((a, b) => (a < b ? -1 : 1));
}

/** @returns {[string, string][]} */
function sources() {
  const inFolders = FOLDERS.flatMap((folder) =>
    readdirSync(path.join(ROOT, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.relative(ROOT, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, "/")),
  );
  const files = [...inFolders, ...FILES].filter(isOfEngine).sort((a, b) => (a < b ? -1 : 1));
  /** @type {{ devDependencies: Record<string, string> }} */
  const { devDependencies } = JSON.parse(readFileSync(path.join(ROOT, "package.json"), "utf8"));
  const versions = enginePackages().map((name) => `${name} ${devDependencies[name]}`);
  return [
    ["packages", versions.join("\n")],
    ...files.map(
      (file) => /** @type {[string, string]} */ ([file, readFileSync(path.join(ROOT, file), "utf8")]),
    ),
  ];
}

/** @returns {string} which build of the simulation these files make */
export const engineHere = () => engineOf(sources());

/** @returns {import("vite").Plugin} */
export function engine() {
  return {
    name: "kubarium:engine",
    resolveId: (id) => (id === ID ? `\0${ID}` : undefined),
    load: (id) => (id === `\0${ID}` ? `export default ${JSON.stringify(engineHere())};` : undefined),
    hotUpdate({ file, modules }) {
      if (!isOfEngine(path.relative(ROOT, file).replaceAll(path.sep, "/"))) return undefined;
      const own = this.environment.moduleGraph.getModuleById(`\0${ID}`);
      return own === undefined ? undefined : [...modules, own];
    },
  };
}
