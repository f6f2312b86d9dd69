#!/usr/bin/env node
// @ts-check
/**
 * Bundles a TypeScript program for Node: `node bundle.mjs ENTRY OUTDIR` writes OUTDIR/main.mjs. `--whole` inlines
 * its dependencies, so it runs without node_modules. With `--bare` it also runs in engines other than Node.
 * A third argument names a library folder: its main.ts becomes OUTDIR/library.mjs, which shares chunks with the
 * program, and its api.ts the declarations.
 */
import { copyFileSync } from "node:fs";
import process from "node:process";
import { build } from "vite";
import { engine } from "../.config/engine.mjs";
import { collectLibraries, notices } from "../.config/notices.mjs";
import { kubernetesSchemas } from "../.config/schemas.mjs";
import { sites } from "../.config/sites.mjs";
import { rawText } from "../.config/text.mjs";

/** Selects the browser builds of packages, which use no Node APIs. */
const bare = process.argv.includes("--bare");
const whole = bare || process.argv.includes("--whole");
const [entry, outDir, library] = process.argv.slice(2).filter((arg) => !arg.startsWith("--"));
if (!entry || !outDir) throw new Error("usage: bundle.mjs [--whole | --bare] ENTRY OUTDIR [LIBRARY]");
/** @type {Set<string>} */
const libraries = new Set();
const withPackages = {
  plugins: [collectLibraries(libraries), notices(libraries, ["@kubernetes/client-node", "quickjs-wasi"])],
  ssr: {
    noExternal: /** @type {const} */ (true),
    ...(bare ? { target: /** @type {const} */ ("webworker") } : {}),
  },
};
await build({
  configFile: false,
  publicDir: false,
  logLevel: "warn",
  plugins: [kubernetesSchemas(), sites(), rawText(), engine(), ...(whole ? withPackages.plugins : [])],
  ...(whole ? { ssr: withPackages.ssr } : {}),
  build: {
    ssr: true,
    outDir,
    emptyOutDir: true,
    target: "node26",
    minify: whole,
    sourcemap: !whole,
    rolldownOptions: {
      input: { main: entry, ...(library ? { library: `${library}/main.ts` } : {}) },
      output: { entryFileNames: "[name].mjs" },
      // On a busy machine this check prints timing warnings to stderr, which is reserved for errors.
      checks: { bundlerTimings: false },
    },
  },
});
if (library) copyFileSync(`${library}/api.ts`, `${outDir}/library.d.mts`);
