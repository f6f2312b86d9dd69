import { parseSync } from "vite";
import { expect, it } from "vitest";
import { FILES, isNode, isProduct, textOf, walk } from "./source-files";

/** A ratchet for casts (`x as T`) in product code. Lower it as casts are removed; never raise it. */
const MAX_CASTS = 1434;

/** `as const` is type-safe, so it does not count. */
function castsIn(file: string, source: string): number {
  let count = 0;
  walk(parseSync(file, source).program, ({ type, typeAnnotation: to }) => {
    if (type !== "TSAsExpression") return;
    const name = isNode(to) && isNode(to["typeName"]) ? to["typeName"]["name"] : undefined;
    if (name !== "const") count++;
  });
  return count;
}

it("does not exceed the cast limit", () => {
  const count = FILES.filter(isProduct).reduce((sum, file) => sum + castsIn(file, textOf(file)), 0);
  const advice =
    "a cast hides mistakes from the compiler: give the value its type where it is made, or narrow it";
  expect(count, advice).toBeLessThanOrEqual(MAX_CASTS);
});

it.each([
  ["const a = b as C;", 1],
  ["const a = (b as unknown as C[]).map((c) => c as D);", 3],
  ["const a = [1] as const; const b = <T,>(c: T) => c;", 0],
])("counts the casts in %s", (source, count) => {
  expect(castsIn("a.ts", source)).toBe(count);
});
