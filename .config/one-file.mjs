// @ts-check
/** Packs the built page into `kubarium.html`. See src/app/one-file/README.md. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { build } from "rolldown";
import { eagerAssets } from "../.ci/size.mjs";
import { ARTICLE_FILE } from "./article.mjs";
import { scriptHash } from "./html.mjs";
import { reachableChunks, toCommonJs } from "./one-file-chunks.mjs";
import { readText } from "./text.mjs";

const SOURCES = fileURLToPath(new URL("../src/app/one-file", import.meta.url));

/** @typedef {[name: string, content: string | Buffer]} Entry */

/** @param {string} name of a source file @returns {Promise<string>} a classic script */
async function buildScript(name) {
  const { output } = await build({
    input: path.join(SOURCES, name),
    write: false,
    transform: { target: "es2022" },
    output: { format: "iife", strict: true, minify: true },
  });
  return output[0].code;
}

/** @param {string} file @param {string} type @returns {string} */
const dataAddress = (file, type) => `data:${type};base64,${readFileSync(file, "base64")}`;

/** @param {string} folder @returns {[string, string][]} the app's document, and each article under its query */
function documentsIn(folder) {
  const read = (/** @type {string} */ file) => readText(path.join(folder, file));
  const queries = new Map(
    readdirSync(folder)
      .filter((file) => ARTICLE_FILE.test(file))
      .map((file) => {
        const [, lang, name] = /<html lang="(\w+)" data-article="([\w-]+)"/.exec(read(file)) ?? [];
        if (!name) throw new Error(`${file} is no article`);
        return [file, `?article=${name}&lang=${lang}`];
      }),
  );
  const icon = dataAddress(path.join(folder, "favicon.svg"), "image/svg+xml");
  return ["index.html", ...queries.keys()].map((file) => [
    queries.get(file) ?? file,
    read(file)
      .replaceAll(/<meta http-equiv[^>]*>|<link rel="(?:manifest|preload|modulepreload)"[^>]*>/g, "")
      .replaceAll(/"(?:\.\/)?favicon\.svg"/g, `"${icon}"`)
      .replaceAll('="./?', '="?')
      .replaceAll(
        /(?<=href=")[\w.-]+\.html/g,
        (linked) => queries.get(linked)?.replace("&", "&amp;") ?? linked,
      ),
  ]);
}

/** @param {string} folder of the assets @param {readonly string[]} entries @returns {Promise<Entry[]>} */
async function assetsIn(folder, entries) {
  const read = (/** @type {string} */ name) => readFileSync(path.join(folder, name), "utf8");
  const page = reachableChunks(entries, read);
  const workers = reachableChunks(
    [...page.values()].flatMap((chunk) => chunk.workers),
    read,
  );
  /** @type {Entry[]} */
  const assets = await Promise.all([...workers].map(([name, chunk]) => toCommonJs(name, chunk)));
  for (const [name, { parts }] of page) assets.push([name, JSON.stringify(parts)]);
  const inlineFont = (/** @type {string} */ font) => dataAddress(path.join(folder, font), "font/woff2");
  for (const name of readdirSync(folder)) {
    if (name.endsWith(".css")) assets.push([name, read(name).replaceAll(/\.\/[\w-]+\.woff2/g, inlineFont)]);
    else if (name.endsWith(".wasm")) assets.push([name, readFileSync(path.join(folder, name))]);
    else if (!/\.(?:br|woff2)$/.test(name) && !page.has(name) && !workers.has(name))
      throw new Error(`kubarium.html would lack ${name}`);
  }
  return assets;
}

/** Allows no request. Workers inherit it, and need `eval`. @param {string} loader @returns {string} */
const policyFor = (loader) =>
  [
    "default-src 'none'",
    `script-src ${scriptHash(loader)} blob: 'unsafe-eval'`,
    "worker-src blob:",
    "style-src 'unsafe-inline'",
    "img-src data: blob:",
    "font-src data:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");

/** @param {string} notices @returns {Promise<[string, string]>} the file's text before and after the archive */
async function buildShell(notices) {
  const loader = await buildScript("loader.ts");
  const inert = (/** @type {string} */ id) => `<script type="text/plain" id="${id}">`;
  const [before, after] = readText(path.join(SOURCES, "shell.html"))
    .replace(
      "<!-- policy -->",
      `<meta http-equiv="Content-Security-Policy" content="${policyFor(loader)}" />`,
    )
    .replace("<!-- loader -->", () => `<script>${loader}</script>`)
    .replace(
      "<!-- notices -->",
      () => `${inert("notices")}\n${notices.replaceAll(/<(?=[!/])/g, "< ")}</script>`,
    )
    .split("<!-- files -->");
  return [`${before}${inert("files")}`, `</script>${after}`];
}

/** @param {string} folder of the built page @returns {Promise<string>} */
export async function packPage(folder) {
  const documents = documentsIn(folder);
  const scripts = documents.flatMap(([, html]) => eagerAssets(html)).filter((url) => url.endsWith(".js"));
  const [before, after] = await buildShell(readText(path.join(folder, "notices.txt")));
  /** @type {Entry[]} */
  const entries = [
    // A copy is assembled from these, since extensions may have changed the open document.
    ["before-files", before],
    ["after-files", after],
    ["worker-runtime", await buildScript("worker-runtime.ts")],
    ...documents,
    ...(await assetsIn(
      path.join(folder, "assets"),
      scripts.map((url) => path.basename(url)),
    )),
  ];
  const lines = await Promise.all(
    entries.map(async ([name, content]) => `${name} ${(await promisify(gzip)(content)).toString("base64")}`),
  );
  return before + lines.join("\n") + after;
}

/** @returns {import("vite").Plugin} */
export function oneFile() {
  return {
    name: "kubarium:one-file",
    apply: "build",
    async writeBundle({ dir = "" }) {
      writeFileSync(path.join(dir, "kubarium.html"), await packPage(dir));
    },
  };
}
