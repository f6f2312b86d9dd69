// @ts-check
/**
 * Provides `virtual:sites`: the contents of simulated websites (each product's `sites` folder), keyed by URL without
 * `https://`. This is a Vite plugin because the simulation cannot read files.
 */
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

const FOLDER = fileURLToPath(new URL("../src/world", import.meta.url));
const ID = "virtual:sites";

/** @returns {[address: string, file: string][]} */
function siteFiles() {
  /** @type {Map<string, string>} */
  const files = new Map();
  for (const entry of readdirSync(FOLDER, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name);
    const [, subfolder, ...rest] = path.relative(FOLDER, file).split(path.sep);
    if (subfolder !== "sites" || !entry.isFile()) continue;
    // Code on these sites has a `.txt` suffix, so that the repository's tools ignore it.
    const address = rest.join("/").replace(/(?<=\.js|\.json)\.txt$/, "");
    if (files.has(address)) throw new Error(`two products have a text at ${address}`);
    files.set(address, file);
  }
  return [...files].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** @returns {import("vite").Plugin} */
export function sites() {
  return {
    name: "kubarium:sites",
    resolveId: (id) => (id === ID ? `\0${ID}` : undefined),
    load(id) {
      if (id !== `\0${ID}`) return undefined;
      const files = siteFiles();
      for (const [, file] of files) this.addWatchFile(file);
      const texts = Object.fromEntries(
        files.map(([address, file]) => [address, readFileSync(file, "utf8").replaceAll("\r\n", "\n")]),
      );
      return `export default JSON.parse(${JSON.stringify(JSON.stringify(texts))});`;
    },
  };
}
