import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { filesIn } from "./files.mjs";
import { modules } from "./ready.mjs";

it("prebuilds no module that a test mocks", () => {
  const built = new Set(modules());
  const tests = filesIn("src").filter((name) => name.endsWith(".test.ts"));
  const replaced = tests.flatMap((name) =>
    [...readFileSync(`src/${name}`, "utf8").matchAll(/vi\.(?:doM|m)ock\("(\.[^"]+)"/g)].map(([, to = ""]) =>
      path.posix.join("src", path.posix.dirname(name), `${to}.ts`),
    ),
  );
  expect(replaced.length).toBeGreaterThan(0);
  expect(replaced.filter((file) => built.has(file))).toEqual([]);
});
