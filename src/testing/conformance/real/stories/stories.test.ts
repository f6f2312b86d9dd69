import { readdirSync, statSync } from "node:fs";
import { expect, it } from "vitest";
import { checkDifferences } from "../check-differences";
import { differencesOf, RECORDINGS_DIR, readRecord } from "./record";
import { simulate } from "./simulate";
import { STORY_NAMES } from "./suites";
import { soakUnless } from "../../../harness/soak";

it("has exactly one recording per story, under 2 MB in total", () => {
  const files = readdirSync(RECORDINGS_DIR);
  expect(files.toSorted()).toEqual(STORY_NAMES.map((name) => `${name}.txt`).sort());
  expect(files.reduce((sum, file) => sum + statSync(`${RECORDINGS_DIR}/${file}`).size, 0)).toBeLessThan(
    2_000_000,
  );
});

async function compareWithRecordings(seeds: readonly number[]): Promise<ReturnType<typeof checkDifferences>> {
  const records = new Map(STORY_NAMES.map((name) => [name, readRecord(name)]));
  const found: string[] = [];
  for (const seed of seeds)
    for (const [name, take] of await simulate(STORY_NAMES, seed))
      found.push(...differencesOf(name, take, records));
  return checkDifferences("stories", [...new Set(found)]);
}

// The simulation is deterministic, so a difference that only one seed shows is a finding, too.
for (const seeds of [[1], [1, 2, 3]]) {
  const isSample = seeds.length === 1;
  const options = { ...soakUnless(isSample), timeout: 900_000 };
  it(`differs from the real control plane as listed, with the seeds ${seeds.join()}`, options, async () => {
    // One seed does not show every known difference.
    expect(await compareWithRecordings(seeds)).toMatchObject({
      unlisted: [],
      ...(!isSample && { noLongerDiffer: [] }),
    });
  });
}
