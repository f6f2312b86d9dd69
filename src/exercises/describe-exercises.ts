/** Public exercises, done by a learner at the page's terminal. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, it } from "vitest";
import { Cluster } from "../sim/cluster/cluster";
import { SECOND } from "../sim/kernel/time";
import { readExercises } from "./exercise";
import { Learner } from "./learner";

/** When the cluster of a file is ready to be used, in virtual seconds. */
const READY = 60;

function classroom(): Learner {
  const cluster = new Cluster({ seed: 1, masters: 1, workers: 2, cloud: true, workload: "none", traffic: 0 });
  cluster.boot();
  cluster.kernel.runUntil(READY * SECOND);
  return new Learner(cluster);
}

/** Makes tests of the files in a folder. The exercises of a file share a cluster, and may go on from each other. */
export function describeExercises(folder: string): void {
  describe.each(readdirSync(folder).filter((file) => file.endsWith(".txt")))("%s", (file) => {
    let learner: Learner | undefined;
    for (const exercise of readExercises(readFileSync(`${folder}/${file}`, "utf8"))) {
      const test = exercise.notYet === undefined ? it : it.fails;
      test(exercise.title, () => (learner ??= classroom()).do(exercise));
    }
  });
}
