import { readdirSync, statSync } from "node:fs";
import { expect, it } from "vitest";
import { checkDifferences } from "../check-differences";
import { differencesOf, RECORDINGS_DIR, readRecord } from "./record";
import { simulate } from "./simulate";
import { STORY_NAMES } from "./suites";

it("has exactly one recording per story, under 2 MB in total", () => {
  const files = readdirSync(RECORDINGS_DIR);
  expect(files.toSorted()).toEqual(STORY_NAMES.map((name) => `${name}.txt`).sort());
  expect(files.reduce((sum, file) => sum + statSync(`${RECORDINGS_DIR}/${file}`).size, 0)).toBeLessThan(
    2_000_000,
  );
});

it("differs from the real control plane only as listed in the known differences", async () => {
  const records = new Map(STORY_NAMES.map((name) => [name, readRecord(name)]));
  // The simulation is deterministic, so a difference that only one seed shows is a finding, too.
  const found: string[] = [];
  for (const seed of [1, 2, 3])
    for (const [name, take] of await simulate(STORY_NAMES, seed))
      found.push(...differencesOf(name, take, records));
  expect(checkDifferences("stories", [...new Set(found)])).toEqual({ unlisted: [], noLongerDiffer: [] });
}, 900_000);
