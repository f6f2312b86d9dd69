import { expect, it } from "vitest";
import { FILES, isProduct, textOf } from "./source-files";

/** A JSX attribute, or a key of an object that is spread into one. */
const WRITE = /(?<=\s)data-([a-z][a-z\d-]*)(?==["{]|[\s>])|"data-([a-z][a-z\d-]*)":/g;
/** Selectors, Tailwind variants and the manual; `dataset`; and the helpers that build a selector from a name. */
const READS = [
  /data-\[?([a-z][a-z\d-]*)/g,
  /dataset(?:\??\.|(?:\?\.)?\[")(\w+)/g,
  /\{([^{}]*)\} = [^;\n]*dataset/g,
  /\b(?:withData|withValue|find)\(\s*"([a-z-]+)"/g,
];

const kebabCase = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

it("writes no data-* attribute that no code, style, test or manual reads", () => {
  const written = new Map<string, string>();
  const read = new Set<string>();
  for (const file of [...FILES.filter((one) => !one.startsWith("src/world/")), "index.html"]) {
    let text = textOf(file);
    if (file.startsWith("src/app/") && isProduct(file))
      text = text.replaceAll(WRITE, (_, attribute?: string, key?: string) => {
        written.set(attribute ?? key ?? "", file);
        return "";
      });
    for (const [, names = ""] of READS.flatMap((pattern) => [...text.matchAll(pattern)]))
      for (const [name] of names.matchAll(/[\w-]+/g)) read.add(kebabCase(name));
  }
  expect(written.has("power")).toBe(true);
  expect([...written].flatMap(([name, file]) => (read.has(name) ? [] : `data-${name} ${file}`))).toEqual([]);
});
