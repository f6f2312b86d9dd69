/** Runs public exercises as tests in the page's terminal. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, it } from "vitest";
import { Cluster } from "../../../cluster/cluster";
import { SECOND } from "../../../machine/kernel/time";
import { soakUnless } from "../../harness/soak";
import { LinkCheck } from "./broken-links";
import { readExercises, type Exercise } from "../exercise";
import { Learner } from "../learner";

/** The time allowed for the cluster to boot, in virtual seconds. */
const READY = 60;

function classroom(): { learner: Learner; links: LinkCheck } {
  const cluster = new Cluster({ seed: 1, masters: 1, workers: 2, cloud: true, workload: "none", traffic: 0 });
  cluster.boot();
  cluster.kernel.runUntil(READY * SECOND);
  return { learner: new Learner(cluster), links: new LinkCheck(cluster) };
}

/** The exercises share a cluster and may depend on earlier ones. */
function registerExercises(exercises: readonly Exercise[]): void {
  let shared: ReturnType<typeof classroom> | undefined;
  for (const exercise of exercises) {
    const test = exercise.notYet === undefined ? it : it.fails;
    test(exercise.title, () => {
      const { learner, links } = (shared ??= classroom());
      learner.do(exercise, () => {
        const found = links.unexplained(exercise.title);
        if (found.length > 0)
          throw new Error(`broken links that expected-links.ts lacks: ${found.join("; ")}`);
      });
    });
  }
}

/** Registers tests for each file in a folder. Of the files in `soak`, CI runs only the exercises marked as a sample. */
export function describeExercises(folder: string, { soak = [] }: { soak?: readonly string[] } = {}): void {
  const read = (file: string): readonly Exercise[] =>
    readExercises(readFileSync(`${folder}/${file}`, "utf8"));
  const samplesOf = (file: string): readonly Exercise[] =>
    read(file).filter(({ sample }) => sample !== undefined);
  for (const file of readdirSync(folder).filter((name) => name.endsWith(".txt")))
    describe.each([file])("%s", soakUnless(!soak.includes(file)), () => {
      registerExercises(read(file));
    });
  describe.each(soak.filter((file) => samplesOf(file).length > 0))("sample of %s", (file) => {
    registerExercises(samplesOf(file));
  });
}
