// @ts-check
/** Writes each article in each language, and serves them in development. */
import path from "node:path";
import { fileURLToPath } from "node:url";
import tailwindcss from "@tailwindcss/vite";
import { build, runnerImport } from "vite";
import { contentSecurityPolicy } from "./html.mjs";
import { rawText } from "./text.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const SOURCES = { script: "src/app/article/main.ts", style: "src/app/article/article.css" };
export const ARTICLE_FILE = /^(?!index\.|kubarium\.)[\w.-]+\.html$/;

/** @param {import("../src/app/article/render").ArticleAssets} assets */
async function renderPages(assets) {
  /** @type {{ module: typeof import("../src/app/article/pages") }} */
  const { module } = await runnerImport(path.join(ROOT, "src/app/article/pages.ts"), {
    root: ROOT,
    plugins: [rawText()],
    oxc: { jsx: { runtime: "automatic", development: false } },
  });
  return module.articlePages(assets);
}

/** A separate build, since importing a chunk of the app would start the app. The fonts get the app's file names. */
async function buildAssets() {
  const result = await build({
    root: ROOT,
    base: "./",
    configFile: false,
    publicDir: false,
    logLevel: "warn",
    plugins: [tailwindcss()],
    build: {
      write: false,
      target: "es2022",
      rolldownOptions: {
        input: { article: SOURCES.script, "article-style": SOURCES.style },
        checks: { bundlerTimings: false },
      },
    },
  });
  if (!("output" in result)) throw new Error("the article's build has no output");
  return new Map(
    result.output.map((file) => [file.fileName, file.type === "chunk" ? file.code : file.source]),
  );
}

/** @returns {Promise<Map<string, string | Uint8Array>>} the pages and their assets, by file name */
export async function buildArticle() {
  const files = await buildAssets();
  const named = (/** @type {string} */ end) =>
    [...files.keys()].filter((name) => name.endsWith(end)).map((name) => `./${name}`);
  const [[script], [style]] = [named(".js"), named(".css")];
  if (!script || !style) throw new Error("the article has no script or no styles");
  for (const [name, html] of await renderPages({ script, style, fonts: named(".woff2") })) {
    const policy = `<meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy(html)}">`;
    files.set(name, html.replace("<head>", `<head>${policy}`));
  }
  return files;
}

/** @returns {import("vite").Plugin} */
export function article() {
  /** @type {Map<string, string | Uint8Array>} */
  let files = new Map();
  return {
    name: "kubarium:article",
    async buildStart() {
      if (this.environment.mode === "build") files = await buildArticle();
    },
    generateBundle(_, bundle) {
      for (const [fileName, source] of files)
        if (!bundle[fileName]) this.emitFile({ type: "asset", fileName, source });
    },
    configureServer(server) {
      server.middlewares.use(({ url = "" }, response, next) => {
        const [name = ""] = url.slice(1).split("?");
        if (!ARTICLE_FILE.test(name)) return next();
        renderPages({ ...SOURCES, fonts: [] }).then(
          (pages) =>
            pages.has(name) ? response.setHeader("content-type", "text/html").end(pages.get(name)) : next(),
          next,
        );
      });
    },
  };
}
