/** Lists and parses source files for the repository checks. */
import { readdirSync, readFileSync } from "node:fs";
import { compareText } from "../../shared/text/compare";

const TEXT = /\.(ts|tsx|mjs|css|md|html)$/;

/** The files and folders below a folder, relative to the root and with forward slashes. */
export const pathsIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).map(
    (name) => `${folder}/${name.replaceAll("\\", "/")}`,
  );

/** Sorted paths of the source text files, relative to the root. */
export const FILES: readonly string[] = ["src", ".ci", ".config", "e2e", "docs"]
  .flatMap(pathsIn)
  .filter((name) => TEXT.test(name) && !name.startsWith("src/testing/repo-checks/"))
  .sort(compareText);

const TEST_SUPPORT =
  /^src\/testing\/(?:harness|lessons|cli)\/|(?<!^src)\/testing\/|\/(?:clients|exercises)\/|\/test-[^/]*$/;

/** True for product code and development programs, excluding tests and test helpers. */
export function isProduct(file: string): boolean {
  return /^src\/.*(?<!\.test)\.tsx?$/.test(file) && !TEST_SUPPORT.test(file);
}

export function textOf(file: string): string {
  return readFileSync(file, "utf8");
}

/** An AST node from Vite's parser. */
export interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly [key: string]: unknown;
}

export function isNode(value: unknown): value is SyntaxNode {
  return typeof value === "object" && value !== null && typeof (value as SyntaxNode).type === "string";
}

/** Visits every node in pre-order. */
export function walk(value: unknown, visit: (node: SyntaxNode) => void): void {
  if (Array.isArray(value)) for (const item of value) walk(item, visit);
  else if (isNode(value)) {
    visit(value);
    for (const key of Object.keys(value)) walk(value[key], visit);
  }
}

/** Formats a source offset as `file:line`. */
export function placeOf(file: string, source: string, start: number): string {
  return `${file}:${source.slice(0, start).split("\n").length}`;
}
