import { readdirSync, statSync } from "node:fs";
import { expect, it } from "vitest";
import { checkDifferences } from "../check-differences";
import { differencesOf, FOLDER, readRecord } from "./record";
import { simulate } from "./simulate";
import { STORY_NAMES } from "./suites";

it("has a record of each story and of no other, in at most 2 MB", () => {
  const files = readdirSync(FOLDER);
  expect(files.toSorted()).toEqual(STORY_NAMES.map((name) => `${name}.txt`).sort());
  expect(files.reduce((sum, file) => sum + statSync(`${FOLDER}/${file}`).size, 0)).toBeLessThan(2_000_000);
});

it("differs from the real control plane only as the list says", async () => {
  const records = new Map(STORY_NAMES.map((name) => [name, readRecord(name)]));
  const play = async (names: readonly string[], seed: number): Promise<string[]> =>
    [...(await simulate(names, seed))].flatMap(([name, take]) => differencesOf(name, take, records));
  const result = checkDifferences("stories", await play(STORY_NAMES, 1));
  // As on the real side, what is not so in each of three takes is a race.
  for (const seed of [2, 3]) {
    const again = await play(
      result.unlisted.map((text) => text.replace(/ .*/, "")),
      seed,
    );
    result.unlisted = result.unlisted.filter((text) => again.includes(text));
  }
  expect(result).toEqual({ unlisted: [], noLongerDiffer: [] });
});
