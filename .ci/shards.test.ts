import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { shardOf, SHARDS } from "./shards.mjs";

const ALL = Array.from({ length: SHARDS }, (_, at) => at + 1);

it("assigns consecutive cases to all shards, from another one in each file", () => {
  expect(ALL.map((_, index) => shardOf("e2e/a.spec.ts", index)).sort((a, b) => a - b)).toEqual(ALL);
  const firsts = Array.from({ length: 20 * SHARDS }, (_, at) => shardOf(`e2e/${at}.spec.ts`, 0));
  expect(new Set(firsts)).toEqual(new Set(ALL));
});

it("runs every shard in the soak workflow", () => {
  const { jobs } = parse(readFileSync(".github/workflows/soak.yml", "utf8"));
  expect(jobs.soak.strategy.matrix.shard).toEqual(ALL);
});
