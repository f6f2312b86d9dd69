/** Runs public exercises as tests in the page's terminal. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, it } from "vitest";
import { Cluster } from "../../cluster/cluster";
import { SECOND } from "../../machine/kernel/time";
import { readExercises } from "./exercise";
import { Learner } from "./learner";

/** The time allowed for the cluster to boot, in virtual seconds. */
const READY = 60;

function classroom(): Learner {
  const cluster = new Cluster({ seed: 1, masters: 1, workers: 2, cloud: true, workload: "none", traffic: 0 });
  cluster.boot();
  cluster.kernel.runUntil(READY * SECOND);
  return new Learner(cluster);
}

/** Registers tests for each file in a folder. A file's exercises share a cluster and may depend on earlier ones. */
export function describeExercises(folder: string): void {
  describe.each(readdirSync(folder).filter((file) => file.endsWith(".txt")))("%s", (file) => {
    let learner: Learner | undefined;
    for (const exercise of readExercises(readFileSync(`${folder}/${file}`, "utf8"))) {
      const test = exercise.notYet === undefined ? it : it.fails;
      test(exercise.title, () => (learner ??= classroom()).do(exercise));
    }
  });
}
