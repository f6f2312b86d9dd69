// @ts-check
/** Converts the built chunks to the forms that the loader of `kubarium.html` evaluates. */
import path from "node:path";
import { init, parse } from "es-module-lexer";
import { rolldown } from "rolldown";
import { workerAssets } from "../.ci/size.mjs";

await init();

/** Chunks resolve workers and WebAssembly against this. The loader uses only the resulting file name. */
const IMPORT_META = '({url:"file:///"})';

/**
 * @typedef {object} Chunk
 * @property {string[]} parts its code, alternating with the names of its static imports
 * @property {string[]} imports
 * @property {string[]} lazyImports
 * @property {string[]} workers
 */

/** Routes dynamic imports and Vite's preloading through the loader. @param {string} source @returns {Chunk} */
export function splitChunk(source) {
  const code = source.replaceAll(/__vite__mapDeps\(\[[\d,]*\]\)/g, "kubariumModules.preload($&)");
  /** @type {Chunk} */
  const chunk = { parts: [], imports: [], lazyImports: [], workers: workerAssets(code) };
  let text = "";
  let from = 0;
  for (const { type, start, end, importStart } of parse(code)[0]) {
    const name = /^["'`]?\.\/([^"'`]+)["'`]?$/.exec(code.slice(start, end))?.[1];
    if (type === "import-meta") {
      text += code.slice(from, start) + IMPORT_META;
      from = end;
    } else if (type !== "dynamic") {
      if (name === undefined) throw new Error(`cannot pack the import of ${code.slice(start, end)}`);
      chunk.parts.push(text + code.slice(from, start), name);
      chunk.imports.push(name);
      text = "";
      from = end;
    } else if (name !== undefined) {
      text += `${code.slice(from, importStart)}kubariumModules.`;
      from = importStart;
      chunk.lazyImports.push(name);
    }
  }
  chunk.parts.push(text + code.slice(from));
  return chunk;
}

/**
 * Throws on a cycle of static imports: a blob's address exists only after those of its imports.
 * @param {readonly string[]} entries @param {(name: string) => string} read
 * @returns {Map<string, Chunk>} all chunks that the entries can load
 */
export function reachableChunks(entries, read) {
  /** @type {Map<string, Chunk>} */
  const chunks = new Map();
  const roots = new Set(entries);
  /** @param {string} name @param {readonly string[]} importers */
  function visit(name, importers) {
    if (importers.includes(name)) throw new Error(`import cycle: ${[...importers, name].join(" → ")}`);
    if (chunks.has(name)) return;
    const chunk = splitChunk(read(name));
    chunks.set(name, chunk);
    for (const imported of chunk.imports) visit(imported, [...importers, name]);
    for (const imported of chunk.lazyImports) roots.add(imported);
  }
  for (const root of roots) visit(root, []);
  return chunks;
}

/** @param {string} name @param {Chunk} chunk @returns {Promise<[string, string]>} its entry in the archive */
export async function toCommonJs(name, { parts, imports }) {
  const bundle = await rolldown({
    input: name,
    external: imports,
    treeshake: false,
    logLevel: "silent",
    plugins: [{ name: "chunk", resolveId: (id) => id, load: () => parts.join("") }],
  });
  const { output } = await bundle.generate({
    format: "cjs",
    exports: "named",
    strict: true,
    minify: { compress: false, mangle: true },
  });
  await bundle.close();
  return [`${path.basename(name, ".js")}.cjs`, `${["//", ...imports].join(" ")}\n${output[0].code}`];
}
