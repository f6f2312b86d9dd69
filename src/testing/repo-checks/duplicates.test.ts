import { parseSync } from "vite";
import { describe, expect, it } from "vitest";
import { FILES, isNode, isProduct, placeOf, textOf, walk, type SyntaxNode } from "./source-files";

/** Shorter functions are too trivial to count as duplicates. */
const MIN_FUNCTION_LENGTH = 40;

interface Found {
  /** The code, normalized to ignore the names of the function and its parameters. */
  readonly sense: string;
  readonly file: string;
  readonly start: number;
}

const list = (value: unknown): readonly SyntaxNode[] => (Array.isArray(value) ? value.filter(isNode) : []);

function functionIn(node: SyntaxNode): SyntaxNode | undefined {
  if (node.type === "FunctionDeclaration") return node;
  const { init } = node;
  const isNamed = node.type === "VariableDeclarator" && isNode(init);
  return isNamed && init.type === "ArrowFunctionExpression" ? init : undefined;
}

/** The named functions of a file. Methods are skipped, since most depend on their object. */
function functionsOf(file: string, source: string): Found[] {
  const found: Found[] = [];
  walk(parseSync(file, source).program, (node) => {
    const made = functionIn(node);
    const body = made?.["body"];
    if (made === undefined || !isNode(body)) return;
    const text = source
      .slice(body.start, body["end"] as number)
      .replace(/^\{\s*return ([^;]*);\s*\}$/s, "$1");
    let sense = text.replaceAll(/\s+/g, " ");
    for (const [i, parameter] of list(made["params"]).entries()) {
      const { name } = parameter;
      if (typeof name === "string")
        sense = sense.replaceAll(new RegExp(`(?<![.\\w$])${name}\\b`, "g"), `$${i}`);
      else sense += source.slice(parameter.start, parameter["end"] as number).replace(/:.*$/s, "");
    }
    if (sense.length >= MIN_FUNCTION_LENGTH) found.push({ sense, file, start: node.start });
  });
  return found;
}

/** Groups functions with the same normalized code. */
function duplicateGroups(functions: readonly Found[]): Found[][] {
  const groups = new Map<string, Found[]>();
  for (const found of functions) {
    const group = groups.get(found.sense);
    if (group === undefined) groups.set(found.sense, [found]);
    else group.push(found);
  }
  return [...groups.values()].filter(({ length }) => length > 1);
}

describe("duplicate functions", () => {
  it("do not exist: shared code belongs in src/shared or the lowest common module", () => {
    const functions = FILES.filter(isProduct).flatMap((file) => functionsOf(file, textOf(file)));
    expect(functions.length).toBeGreaterThan(1000);
    const places = duplicateGroups(functions).map((group) =>
      group.map(({ file, start }) => placeOf(file, textOf(file), start)).join(" ~ "),
    );
    expect(places).toEqual([]);
  });

  it("are detected despite different names and formatting", () => {
    const one =
      "function isBig(order: Order): boolean {\n  return order.spec.amount > order.spec.least * 2 + 1000;\n}";
    const same = "const grand = (o: Order) =>\n  o.spec.amount > o.spec.least * 2 + 1000;";
    const other = "const small = (o: Order) => o.spec.amount < o.spec.least * 2 && o.spec.least > 0;";
    const found = [one, same, other].flatMap((source, i) => functionsOf(`${i}.ts`, source));
    expect(duplicateGroups(found).map((group) => group.map(({ file }) => file))).toEqual([["0.ts", "1.ts"]]);
  });
});
