import { parseSync } from "vite";
import { expect, it } from "vitest";
import { FILES, isNode, isProduct, placeOf, textOf, walk } from "./source-files";

/** Called implicitly by the runtime or React. Likewise, overrides are called by the base class's package. */
const CALLED_FROM_OUTSIDE: ReadonlySet<string> = new Set([
  "constructor",
  "getDerivedStateFromError",
  "toJSON",
  "toString",
  "valueOf",
]);

interface Member {
  readonly name: string;
  readonly place: string;
}

const nameIn = (key: unknown): string | undefined =>
  isNode(key) && key.type === "Identifier" ? String(key["name"]) : undefined;

/** The public members of a file's classes. The compiler already reports unused private ones. */
function membersOf(file: string, source: string): Member[] {
  const members: Member[] = [];
  if (!/\bclass\b/.test(source)) return members;
  walk(parseSync(file, source).program, (node) => {
    if (node.type !== "MethodDefinition" && node.type !== "PropertyDefinition") return;
    const name = node["computed"] === true || node["override"] === true ? undefined : nameIn(node["key"]);
    if (name !== undefined && !CALLED_FROM_OUTSIDE.has(name))
      members.push({ name, place: `${placeOf(file, source, node.start)} ${name}` });
  });
  return members;
}

/** Collects destructured names: `const { name } = …`. */
function collectDestructured(file: string, source: string, names: Set<string>): void {
  walk(parseSync(file, source).program, (node) => {
    if (node.type !== "ObjectPattern" || !Array.isArray(node["properties"])) return;
    for (const property of node["properties"].filter(isNode)) names.add(nameIn(property["key"]) ?? "");
  });
}

/** Finds members whose name is never read. Only files that mention a candidate are parsed for destructuring. */
function deadIn(sources: readonly (readonly [file: string, source: string])[]): string[] {
  const read = new Set<string>();
  for (const [, source] of sources)
    for (const [, name = ""] of source.matchAll(/\.\s*(\w+)/g)) read.add(name);
  const members = sources.filter(([file]) => isProduct(file)).flatMap((each) => membersOf(...each));
  const left = members.filter(({ name }) => !read.has(name));
  const words = new RegExp(`\\b(?:${left.map(({ name }) => name).join("|")})\\b`);
  if (left.length > 0)
    for (const [file, source] of sources) if (words.test(source)) collectDestructured(file, source, read);
  return left.filter(({ name }) => !read.has(name)).map(({ place }) => place);
}

it("has no methods that only tests call", () => {
  const files = FILES.filter((file) => /(?<!\.test)\.tsx?$/.test(file));
  expect(deadIn(files.map((file) => [file, textOf(file)]))).toEqual([]);
});

it("detects unused class members", () => {
  const one = "export class A { used = 1; taken() {} dead() {} get gone() { return 1; } override by() {} }";
  const other = "const { taken } = a; a.used = 2; const b = { dead: 1 };";
  const found = deadIn([
    ["src/a.ts", one],
    ["src/b.ts", other],
  ]);
  expect(found).toEqual(["src/a.ts:1 dead", "src/a.ts:1 gone"]);
});
