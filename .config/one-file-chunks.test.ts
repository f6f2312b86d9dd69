import { expect, it } from "vitest";
import { reachableChunks, splitChunk } from "./one-file-chunks.mjs";

it("rewrites imports, but not text that looks like one", () => {
  const text = `'import "./no.js"; import.meta.url'`;
  const chunk = splitChunk(
    `import{a}from"./a.js";a(${text},import(\`./b.js\`),import("node:fs"),import.meta.url)`,
  );
  expect(chunk).toMatchObject({ imports: ["a.js"], lazyImports: ["b.js"] });
  expect(chunk.parts).toEqual([
    'import{a}from"',
    "a.js",
    `";a(${text},kubariumModules.import(\`./b.js\`),import("node:fs"),({url:"file:///"}).url)`,
  ]);
});

it("rejects a cycle of static imports, but not one through a dynamic import", () => {
  const withEntry = (code: string) =>
    reachableChunks(["a.js"], (name) => (name === "a.js" ? code : 'import"./a.js"'));
  expect([...withEntry('import("./b.js")').keys()]).toEqual(["a.js", "b.js"]);
  expect(() => withEntry('import"./b.js"')).toThrow("a.js → b.js → a.js");
});
