import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { SLOW_TESTS, LongestFirst } from "./longest-first.mjs";

it("starts each project with its slow tests, regardless of file size", async () => {
  expect(SLOW_TESTS.filter((file) => !existsSync(file))).toEqual([]);

  const project = (name: string) => ({ name, config: { sequence: { groupOrder: 0 }, isolate: false } });
  const [page, simulation] = [project("page"), project("simulation")];
  const file = (name: string, of: object) => ({ moduleId: `/repository/${name}`, project: of });
  const sizes: Readonly<Record<string, number>> = {
    "page:b.test.ts": 5,
    "page:a.test.ts": 9,
    "simulation:c.test.ts": 7,
  };
  const vitest = {
    config: { root: "/repository" },
    cache: {
      getFileTestResults: () => undefined,
      getFileStats: (key: string) => ({ size: sizes[key] ?? 1 }),
    },
  };
  const files = [
    file(SLOW_TESTS[1]!, simulation),
    file("c.test.ts", simulation),
    file("b.test.ts", page),
    file(SLOW_TESTS[0]!, simulation),
    file("a.test.ts", page),
  ];
  const sorted = await new LongestFirst(vitest as never).sort(files as never);
  const names = sorted.map(({ moduleId }) => moduleId.slice("/repository/".length));
  expect(names).toEqual(["a.test.ts", "b.test.ts", SLOW_TESTS[0], SLOW_TESTS[1], "c.test.ts"]);
});
