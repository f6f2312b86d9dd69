#!/usr/bin/env node
// @ts-check
/**
 * Checks imports against boundaries.json, and rejects import cycles between files.
 *
 * `layers` lists the folders of src from top to bottom. A folder may import only from lower layers, types included.
 * `innerLayers` orders the subfolders of a folder in the same way.
 *
 * A zone is a folder or a file. A file belongs to the zone with the longest matching path; `*` matches one segment,
 * so each folder under src/app/ui/panels is its own zone. A zone may import itself, the zones in `may`, those in
 * `types` (with `import type` only), and its `packages`. In `may` and `types`, a name from `groups` stands for that
 * list of paths. `needsIn` names a file in the zone whose `needs` lists sibling folders that it may also import.
 * Permission for a folder covers the zones inside it, except those marked `separate`.
 * The `never` rules apply to zones and tests alike.
 *
 * Files of one top-level folder may form a type-only cycle.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { parseSync, Visitor } from "vite";
import { parse } from "yaml";
import { isMain } from "./files.mjs";

/**
 * @typedef {{
 *   path: string, may: string[], types?: string[], packages?: string[], needsIn?: string, separate?: boolean
 * }} Zone
 * @typedef {{ why: string, from: string[], to: string[] }} Never
 * @typedef {{ may: string[], packages: string[] }} Tests
 * @typedef {{
 *   layers: string[][], innerLayers?: Record<string, string[][]>, groups?: Record<string, string[]>,
 *   zones: Zone[], never?: Never[], tests: Tests, onlyTestsImport: string[]
 * }} Table
 * @typedef {{ from: string, specifier: string, typeOnly: boolean, isDynamic?: true }} Import
 */

const CODE = /\.(ts|tsx|mts)$/;
const TEST = /\.test\.tsx?$/;

/** @param {string} file @param {string} prefix */
const isUnder = (file, prefix) =>
  file === prefix || file.startsWith(`${prefix}/`) || file.startsWith(`${prefix}.`);

/**
 * Lists the imports of a file, marking the type-only ones.
 * @param {string} file @param {string} source @returns {Import[]}
 */
export function importsOf(file, source) {
  const parsed = parseSync(file, source);
  const { module } = parsed;
  /** @type {Import[]} */
  const found = [];
  for (const { moduleRequest, entries } of module.staticImports) {
    const typeOnly = entries.length > 0 && entries.every((entry) => entry.isType);
    found.push({ from: file, specifier: moduleRequest.value, typeOnly });
  }
  for (const { entries } of module.staticExports) {
    for (const { moduleRequest, isType } of entries) {
      if (moduleRequest) found.push({ from: file, specifier: moduleRequest.value, typeOnly: isType });
    }
  }
  for (const { moduleRequest } of module.dynamicImports) {
    const text = source.slice(moduleRequest.start, moduleRequest.end);
    if (/^["'`]/.test(text))
      found.push({ from: file, specifier: text.slice(1, -1), typeOnly: false, isDynamic: true });
  }
  // The module record omits `import("./x").Type`. Reading the syntax tree is slow, so it is done only if needed.
  if (source.split("import(").length - 1 > module.dynamicImports.length) {
    new Visitor({
      TSImportType: (node) => found.push({ from: file, specifier: node.source.value, typeOnly: true }),
    }).visit(parsed.program);
  }
  return found;
}

/**
 * @param {Table} table @param {string} file
 * @returns {{ zone: Zone, root: string } | undefined} the file's zone, and its folder with wildcards resolved
 */
export function zoneOf(table, file) {
  const parts = file.split("/");
  /** @type {{ zone: Zone, root: string } | undefined} */
  let best;
  for (const zone of table.zones) {
    const wanted = zone.path.split("/");
    const root = wanted.map((part, i) => (part === "*" ? (parts[i] ?? "*") : part)).join("/");
    const longer = !best || root.length > best.root.length;
    const exact = root.length === best?.root.length && best.zone.path.includes("*");
    if (isUnder(file, root) && (longer || exact)) best = { zone, root };
  }
  return best;
}

/** @param {Zone} zone @param {string} root @returns {string[]} the folders that the zone declares as dependencies */
function needsOf({ needsIn }, root) {
  if (needsIn === undefined || !existsSync(`${root}/${needsIn}`)) return [];
  /** @type {{ needs?: string[] }} */
  const { needs = [] } = parse(readFileSync(`${root}/${needsIn}`, "utf8"));
  return needs.map((name) => path.posix.join(root, "..", name));
}

/**
 * Returns the reason why an import is forbidden, or undefined if it is allowed.
 * @param {Table} table @param {Import} edge
 * @param {string} [target] the imported file, unless a package is imported
 * @returns {string | undefined}
 */
export function violation(table, edge, target) {
  const source = zoneOf(table, edge.from);
  if (!source) return `${edge.from}: belongs to no zone of .ci/boundaries.json`;
  const isTest = TEST.test(edge.from);
  const { zone, root } = source;
  if (target === undefined) {
    const allowed = [...(zone.packages ?? []), ...(isTest ? table.tests.packages : [])];
    const name = edge.specifier;
    if (allowed.some((p) => p === "*" || name === p || name.startsWith(p.endsWith(":") ? p : `${p}/`)))
      return undefined;
    return `${edge.from}: package "${name}" is not allowed in ${root}`;
  }
  const rule = table.never?.find(
    ({ from, to }) => from.some((p) => isUnder(edge.from, p)) && to.some((p) => isUnder(target, p)),
  );
  if (rule) return `${edge.from} must not import ${target}: ${rule.why}`;
  const inHarness = isTest || table.onlyTestsImport.some((p) => isUnder(edge.from, p));
  if (!inHarness && table.onlyTestsImport.some((p) => isUnder(target, p))) {
    return `${edge.from}: ${target} is for tests only`;
  }
  const other = zoneOf(table, target);
  if (!other) return isUnder(target, ".ci") && zone.may.includes(".ci") ? undefined : `${target}: no zone`;
  if (other.root === root) return undefined;
  const listed = [...zone.may, ...needsOf(zone, root), ...(edge.typeOnly ? (zone.types ?? []) : [])];
  const allowed = listed.flatMap((name) => table.groups?.[name] ?? name);
  if (isTest) allowed.push(...table.tests.may);
  const relevant = other.zone.separate
    ? allowed.filter((p) => p === "src" || isUnder(p, other.root))
    : allowed;
  if (relevant.some((p) => isUnder(other.root, p) || isUnder(target, p))) return undefined;
  return `${edge.from}: ${root} must not import ${target}${edge.typeOnly ? " (not even its types)" : ""}`;
}

/**
 * Finds import cycles, each formatted as `a > b > a`.
 * @param {Map<string, string[]>} graph @returns {string[]}
 */
export function cycles(graph) {
  /** @type {string[]} */
  const found = [];
  /** @type {Map<string, "open" | "done">} */
  const state = new Map();
  /** @type {string[]} */
  const stack = [];
  /** @param {string} file */
  const visit = (file) => {
    state.set(file, "open");
    stack.push(file);
    for (const next of graph.get(file) ?? []) {
      if (state.get(next) === "open") found.push([...stack.slice(stack.indexOf(next)), next].join(" > "));
      else if (!state.has(next)) visit(next);
    }
    stack.pop();
    state.set(file, "done");
  };
  for (const file of graph.keys()) if (!state.has(file)) visit(file);
  return found;
}

/**
 * Rejects an import from a layer into one that is not below it. Test files are left out:
 * nothing imports them, so they add no dependency to their folder.
 * @param {Table} table @param {string} from @param {string} target @returns {string | undefined}
 */
export function layerViolation(table, from, target) {
  if (TEST.test(from)) return undefined;
  for (const [parent, layers] of Object.entries({ src: table.layers, ...table.innerLayers })) {
    const [source, other] = [subfolderOf(parent, from), subfolderOf(parent, target)];
    if (!source || !other || source === other) continue;
    const depthOf = (/** @type {string} */ folder) => layers.findIndex((layer) => layer.includes(folder));
    if (depthOf(source) < 0 || depthOf(other) <= depthOf(source))
      return `${from} must not import ${target}: ${other} is not below ${source}`;
  }
  return undefined;
}

/** @param {string} parent @param {string} file @returns {string | undefined} the folder in `parent` with the file */
const subfolderOf = (parent, file) =>
  file.startsWith(`${parent}/`) ? /^([^/]+)\//.exec(file.slice(parent.length + 1))?.[1] : undefined;

/** @param {string} from @param {string} specifier @returns {string | undefined} */
function resolve(from, specifier) {
  const base = path.posix.join(path.posix.dirname(from), specifier.replace(/\?.*$/, ""));
  const isFile = (/** @type {string} */ p) => existsSync(p) && statSync(p).isFile();
  return [base, `${base}.ts`, `${base}.tsx`, `${base}.d.ts`, `${base}/index.ts`].find(isFile);
}

/** @param {string} dir @returns {string[]} */
function filesUnder(dir) {
  if (!existsSync(dir)) return [];
  return readdirSync(dir, { recursive: true, encoding: "utf8" })
    .map((name) => path.posix.join(dir, name.split(path.sep).join("/")))
    .filter((name) => CODE.test(name))
    .sort();
}

/** @param {Table} table @returns {string[]} the violations under the working directory */
export function check(table) {
  /** @type {string[]} */
  const problems = [];
  /** @type {Map<string, string[]>} */
  const graph = new Map();
  for (const file of [...filesUnder("src"), ...filesUnder("e2e")]) {
    /** @type {string[]} */
    const values = [];
    graph.set(file, values);
    for (const edge of importsOf(file, readFileSync(file, "utf8"))) {
      const relative = edge.specifier.startsWith(".");
      const target = relative ? resolve(file, edge.specifier) : undefined;
      if (relative && !target) {
        problems.push(`${file}: cannot find ${edge.specifier}`);
        continue;
      }
      const problem = violation(table, edge, target) ?? (target && layerViolation(table, file, target));
      if (problem) problems.push(problem);
      if (target && !edge.typeOnly) values.push(target);
    }
  }
  return [...problems, ...cycles(graph).map((cycle) => `file cycle: ${cycle}`)];
}

if (isMain(import.meta.url)) {
  const table = JSON.parse(readFileSync(new URL("boundaries.json", import.meta.url), "utf8"));
  const problems = check(table);
  for (const problem of problems) console.error(problem);
  console.log(problems.length === 0 ? "boundaries: ok" : `boundaries: ${problems.length} broken`);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
