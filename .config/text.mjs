// @ts-check
/** Reads text for the bundles with LF line endings, so that a checkout with CRLF builds the same program. */
import { readFileSync } from "node:fs";

const RAW = /\?raw$/;

/** @param {string} file @returns {string} */
export const readText = (file) => readFileSync(file, "utf8").replaceAll("\r\n", "\n");

/** @returns {import("vite").Plugin} a replacement for Vite's loader of `?raw` imports */
export function rawText() {
  return {
    name: "kubarium:raw-text",
    enforce: "pre",
    load: {
      filter: { id: RAW },
      handler(id) {
        const file = id.replace(RAW, "");
        this.addWatchFile(file);
        return { code: `export default ${JSON.stringify(readText(file))};`, moduleType: "js" };
      },
    },
  };
}
