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
  const play = async (names: readonly string[], seed: number): Promise<string[]> =>
    [...(await simulate(names, seed))].flatMap(([name, take]) => differencesOf(name, take, records));
  const result = checkDifferences("stories", await play(STORY_NAMES, 1));
  // As on the real cluster, a difference that does not appear in all three runs counts as a race.
  for (const seed of [2, 3]) {
    const again = await play(
      result.unlisted.map((text) => text.replace(/ .*/, "")),
      seed,
    );
    result.unlisted = result.unlisted.filter((text) => again.includes(text));
  }
  expect(result).toEqual({ unlisted: [], noLongerDiffer: [] });
});
