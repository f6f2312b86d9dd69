import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { LongestFirst } from "./longest-first.mjs";

vi.mock("./test-times.mjs", () => ({
  readTestTimes: () => new Map(Object.entries({ "removed.test.ts": 99, "slow.test.ts": 60, "c.test.ts": 1 })),
}));

it("starts each project with its unknown and its slow tests, regardless of file size", async () => {
  const project = (name: string) => ({ name, config: { sequence: { groupOrder: 0 }, isolate: false } });
  const [page, simulation] = [project("page"), project("simulation")];
  const root = mkdtempSync(path.join(tmpdir(), "longest-first-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const sizes: Readonly<Record<string, number>> = { "b.test.ts": 5, "a.test.ts": 9, "c.test.ts": 7 };
  const file = (name: string, of: object) => {
    writeFileSync(path.join(root, name), " ".repeat(sizes[name] ?? 1));
    return { moduleId: path.join(root, name), project: of };
  };
  const vitest = { config: { root }, cache: { getTestSpecificationResult: () => undefined } };
  const files = [
    file("slow.test.ts", simulation),
    file("c.test.ts", simulation),
    file("b.test.ts", page),
    file("new.test.ts", simulation),
    file("a.test.ts", page),
  ];
  const sorted = await new LongestFirst(vitest as never).sort(files as never);
  const names = sorted.map(({ moduleId }) => path.basename(moduleId));
  expect(names).toEqual(["a.test.ts", "b.test.ts", "new.test.ts", "slow.test.ts", "c.test.ts"]);
});
