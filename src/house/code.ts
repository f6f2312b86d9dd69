/** The repository's own files, for tests that hold it to its rules. */
import { readdirSync, readFileSync } from "node:fs";
import { compareText } from "../shared/compare";

const TEXT = /\.(ts|tsx|mjs|css|md|html)$/;

/** Every text file that is written by hand, by its path from the root, by the alphabet. */
export const FILES: readonly string[] = ["src", ".ci", "e2e", "docs"]
  .flatMap((dir) => readdirSync(dir, { recursive: true, encoding: "utf8" }).map((name) => `${dir}/${name}`))
  .filter((name) => TEXT.test(name) && !name.startsWith("src/house/"))
  .sort(compareText);

/** Is it code of the product: neither a test nor what only tests use? */
export function isProduct(file: string): boolean {
  return (
    /^src\/.*(?<!\.test)\.tsx?$/.test(file) && !/\/(?:testing|clients|exercises)\/|\/test-[^/]*$/.test(file)
  );
}

export function textOf(file: string): string {
  return readFileSync(file, "utf8");
}

/** A node of a syntax tree, as the parser of vite gives it. */
export interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly [key: string]: unknown;
}

export function isNode(value: unknown): value is SyntaxNode {
  return typeof value === "object" && value !== null && typeof (value as SyntaxNode).type === "string";
}

/** Shows every node below a value, parents first. */
export function walk(value: unknown, visit: (node: SyntaxNode) => void): void {
  if (Array.isArray(value)) for (const item of value) walk(item, visit);
  else if (isNode(value)) {
    visit(value);
    for (const key of Object.keys(value)) walk(value[key], visit);
  }
}

/** `file:line` of a place in a source. */
export function placeOf(file: string, source: string, start: number): string {
  return `${file}:${source.slice(0, start).split("\n").length}`;
}
