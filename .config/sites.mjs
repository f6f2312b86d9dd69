// @ts-check
/**
 * Provides `virtual:sites`: the contents of simulated websites (each product's `sites` folder), keyed by URL without
 * `https://`. This is a Vite plugin because the simulation cannot read files.
 */
import path from "node:path";
import { fileURLToPath } from "node:url";
import { filesIn } from "../.ci/files.mjs";
import { readText } from "./text.mjs";

const FOLDER = fileURLToPath(new URL("../src/world", import.meta.url));
const ID = "virtual:sites";

/** @returns {[address: string, file: string][]} */
function siteFiles() {
  /** @type {Map<string, string>} */
  const files = new Map();
  for (const file of filesIn(FOLDER)) {
    const [, subfolder, ...rest] = file.split("/");
    if (subfolder !== "sites") continue;
    // Code on these sites has a `.txt` suffix, so that the repository's tools ignore it.
    const address = rest.join("/").replace(/(?<=\.js|\.json)\.txt$/, "");
    if (files.has(address)) throw new Error(`two products have a text at ${address}`);
    files.set(address, path.join(FOLDER, file));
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
      const texts = Object.fromEntries(files.map(([address, file]) => [address, readText(file)]));
      return `export default JSON.parse(${JSON.stringify(JSON.stringify(texts))});`;
    },
  };
}
