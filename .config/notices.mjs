// @ts-check
/** Writes the licences of all bundled packages to notices.txt. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

const MODULES = fileURLToPath(new URL("../node_modules/", import.meta.url));
const FILE = /^(?:licen[cs]e|notice|copying)\b/i;
/** The licence file of quickjs-wasi omits the authors of the engine that it contains. */
const QUICKJS_NOTICE = `Contains QuickJS-NG, under the same MIT License:
Copyright (c) 2017-2026 Fabrice Bellard
Copyright (c) 2017-2024 Charlie Gordon
Copyright (c) 2023-2026 Ben Noordhuis
Copyright (c) 2023-2026 Saúl Ibarra Corretgé
Its Unicode tables are Copyright © 1991-2026 Unicode, Inc., under the Unicode License V3.`;

/** @param {string} id of a module @returns {string | undefined} the folder of the package that it belongs to */
export function packageOf(id) {
  return /^\0?(.*\/node_modules\/(?:@[^/]+\/)?[^/?]+)\//.exec(id.replaceAll("\\", "/"))?.[1];
}

/**
 * Formats one section per licence text, headed by the packages that use it.
 * @param {Iterable<readonly [string, string]>} packages names and licences @returns {string}
 */
export function noticesOf(packages) {
  /** @type {Map<string, string[]>} */
  const byText = new Map();
  for (const [name, text] of packages) byText.set(text, [...(byText.get(text) ?? []), name]);
  const parts = [...byText].map(([text, names]) => `${[...new Set(names)].sort().join("\n")}\n\n${text}\n`);
  return `Kubarium has these libraries in it:\n\n${parts.sort().join(`\n${"-".repeat(80)}\n\n`)}`;
}

/** @param {string} folder @returns {[string, string]} */
function licenceIn(folder) {
  const { name, version, license } = JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8"));
  const texts = readdirSync(folder)
    .filter((file) => FILE.test(file))
    .map((file) => readFileSync(path.join(folder, file), "utf8").replaceAll("\r\n", "\n").trim());
  if (name === "quickjs-wasi") texts.push(QUICKJS_NOTICE);
  return [`${name} ${version}`, texts.join("\n\n") || `License: ${license}`];
}

/**
 * Collects the packages in a bundle. Each worker is a separate bundle.
 * @param {Set<string>} found @returns {import("vite").Plugin}
 */
export function collectLibraries(found) {
  return {
    name: "kubarium:libraries",
    apply: "build",
    generateBundle() {
      for (const id of this.getModuleIds()) {
        const folder = packageOf(id);
        if (folder && existsSync(`${folder}/package.json`)) found.add(folder);
      }
    },
  };
}

/**
 * Emits the licences of the collected packages, and of those whose content is bundled without an import.
 * @param {Set<string>} found @param {readonly string[]} others @returns {import("vite").Plugin}
 */
export function notices(found, others) {
  return {
    name: "kubarium:notices",
    apply: "build",
    generateBundle: {
      order: "post",
      handler() {
        const folders = [...found, ...others.map((name) => path.join(MODULES, name))];
        const source = noticesOf(folders.map(licenceIn));
        this.emitFile({ type: "asset", fileName: "notices.txt", source });
      },
    },
  };
}
