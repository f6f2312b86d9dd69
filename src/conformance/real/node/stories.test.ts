import { readdirSync, readFileSync, statSync } from "node:fs";
import { beforeAll, expect, it } from "vitest";
import { checkDifferences } from "../check-differences";
import { DIFFERENCES } from "../differences";
import { NODE_RECORDS_DIR, readNodeRecord } from "./record";
import { simulatedDifferences } from "./simulate";
import { NODE_STORY_NAMES } from "./stories";

const found: string[] = [];
beforeAll(async () => {
  for (const seed of [1, 2, 3]) found.push(...(await simulatedDifferences(NODE_STORY_NAMES, seed)));
}, 300_000);

function withoutVersionChanges() {
  const versionChanges = DIFFERENCES.filter(({ reason }) => !("help" in reason));
  return checkDifferences("node", found, versionChanges).unlisted;
}

it("has exactly one record per story, under 1 MB in total", () => {
  const files = readdirSync(NODE_RECORDS_DIR);
  expect(files.toSorted()).toEqual(NODE_STORY_NAMES.map((name) => `${name}.txt`).sort());
  const bytes = files.reduce((sum, file) => sum + statSync(`${NODE_RECORDS_DIR}/${file}`).size, 0);
  expect(bytes).toBeLessThan(1_000_000);
});

it("has no record in which a wait timed out", () => {
  const waits = NODE_STORY_NAMES.flatMap((name) => [...readNodeRecord(name)]).filter(([subject]) =>
    subject.startsWith("until "),
  );
  expect(new Set(waits.flatMap(([, results]) => results))).toEqual(new Set(["true"]));
});

it("differs from the real node only as listed in the known differences", () => {
  expect(checkDifferences("node", [...new Set(found)])).toEqual({ unlisted: [], noLongerDiffer: [] });
});

it("differs in a pod's STATUS, phase, readiness or restart count only between versions", () => {
  expect(
    withoutVersionChanges().filter((line) => /: (?:READY|phase|condition|container|last status)/.test(line)),
  ).toEqual([]);
});

it.each(["docs/performance-and-limits.md", "src/i18n/en/simulated.ts", "src/i18n/de/simulated.ts"])(
  "%s states how many stories agree",
  (file) => {
    const differing = new Set(withoutVersionChanges().map((line) => line.split(" | ")[0]));
    const { length } = NODE_STORY_NAMES;
    expect(readFileSync(file, "utf8")).toMatch(
      new RegExp(`${length - differing.size} (?:of|von) ${length} `),
    );
  },
);
