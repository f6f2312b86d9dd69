/** Stores raw story runs from the real cluster. They are large, so they are not committed. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { RealTarget } from "../real-target";
import { inParallel, runSuite, type StoryRun, type Suite } from "./story-runner";

const FOLDER = "reports/real";

const fileOf = (story: string, take: number): string => `${FOLDER}/${story}.${take}.json`;

/** Runs each suite once per run number, on at most `clusters` clusters concurrently. */
export async function recordRealRuns(
  binaries: string,
  suites: readonly Suite[],
  runNumbers: readonly number[],
  clusters: number,
): Promise<void> {
  mkdirSync(FOLDER, { recursive: true });
  const runs = runNumbers.flatMap((number) => suites.map((suite) => ({ suite, number })));
  let previousBoot: Promise<unknown> = Promise.resolve();
  await inParallel(runs, clusters, async ({ suite, number }) => {
    // Boot clusters one at a time, to avoid slowing down those that already run stories.
    const booting = previousBoot.then(() => RealTarget.start(binaries, suite.layout));
    previousBoot = booting;
    const target = await booting;
    await runSuite(target, suite, (name, take) => {
      writeFileSync(fileOf(name, number), JSON.stringify(take));
      console.log(`${name}: take ${number}`);
    });
    target.close();
  });
}

export function readRealRuns(story: string, runNumbers: readonly number[]): StoryRun[] {
  return runNumbers.map((number): StoryRun => JSON.parse(readFileSync(fileOf(story, number), "utf8")));
}
