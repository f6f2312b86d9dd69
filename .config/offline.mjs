// @ts-check
/** Prepares the built page for offline caching, and precompresses it for slow connections. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants } from "node:zlib";
import { filesIn } from "../.ci/files.mjs";
import { ARTICLE_FILE } from "./article.mjs";

const WORKER = "service-worker.js";
/** Files that are not needed offline. HTML is listed separately, as pages. */
const NOT_CACHED = /^(?:service-worker\.js|notices\.txt|preview\.png)$|\.(?:br|html)$/;
const COMPRESSED = /\.(?:js|css|json|svg|txt|wasm)$/;

/**
 * Embeds the build ID and file list in the service worker, so that browsers update it when any file changes.
 * @param {string} folder of the built page
 */
function injectBuildManifest(folder) {
  const read = (/** @type {string} */ file) => readFileSync(path.join(folder, file));
  const files = filesIn(folder).filter((file) => !NOT_CACHED.test(file));
  const articles = readdirSync(folder).filter((file) => ARTICLE_FILE.test(file));
  const hash = createHash("sha256");
  for (const file of ["index.html", ...articles, ...files]) hash.update(`\n${file}\n`).update(read(file));
  const assetsOf = (/** @type {string} */ file) => {
    const assets = read(file)
      .toString()
      .match(/assets\/[^"]+\.(?:js|css)(?=")/g);
    if (!assets) throw new Error(`${file} has no script`);
    return assets;
  };
  const pages = Object.fromEntries(["index.html", ...articles].map((file) => [file, assetsOf(file)]));
  const build = { id: hash.digest("hex").slice(0, 12), pages, files };
  writeFileSync(path.join(folder, WORKER), `const BUILD=${JSON.stringify(build)};${read(WORKER).toString()}`);
}

/** @param {string} folder */
async function compressFiles(folder) {
  const compress = promisify(brotliCompress);
  const work = filesIn(folder).filter((file) => COMPRESSED.test(file));
  await Promise.all(
    work.map(async (file) => {
      const data = readFileSync(path.join(folder, file));
      const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_SIZE_HINT]: data.length };
      writeFileSync(path.join(folder, `${file}.br`), await compress(data, { params }));
    }),
  );
}

/** @returns {import("vite").Plugin} */
export function offline() {
  let folder = "";
  return {
    name: "kubarium:offline",
    apply: "build",
    configResolved(config) {
      folder = path.resolve(config.root, config.build.outDir);
    },
    // Unlike `closeBundle`, this hook does not run after a failed build.
    writeBundle: {
      order: "post",
      async handler() {
        injectBuildManifest(folder);
        await compressFiles(folder);
      },
    },
  };
}
