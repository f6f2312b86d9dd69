/**
 * `node .ci/run-ts.mjs src/testing/lessons/runs.ts` prints the runs that every engine must replay identically, one
 * per line: all solved lessons, some random runs, and one with a user's controller.
 * Arguments select the runs: names of lesson files, and `others` for those that are not lessons.
 * Reuses runs that `npm test -- lessons` cached for this build.
 */
import { readdirSync, readFileSync } from "node:fs";
import process from "node:process";
import { controllerRun } from "../harness/controller-run";
import { randomRun } from "../harness/random-run";
import { RecordedRun } from "../harness/recorded-run";
import { readLesson } from "../../app/lessons/format/read-lesson";
import { readCachedRun } from "./run-cache";
import { Student } from "./student";

const FOLDER = "src/app/lessons";
const SEEDS = [1, 2, 3];

/** The run of the lesson's last cluster. */
async function lessonRun(file: string): Promise<RecordedRun> {
  const reading = readLesson(readFileSync(`${FOLDER}/${file}`, "utf8"));
  if (!reading.ok) throw new Error(`${file}: ${JSON.stringify(reading.problems)}`);
  const { cluster, steps } = reading.lesson;
  let run = new RecordedRun(file, cluster);
  const student = new Student(reading.lesson, (now) => run.look(now));
  for (const step of steps) {
    if (step.cluster) run = new RecordedRun(file, step.cluster);
    if (!(await student.solve(step))) throw new Error(`${file}: ${step.title}: not solved`);
  }
  return run;
}

const print = (line: string): unknown => process.stdout.write(`${line}\n`);

const selected = process.argv.slice(2);
const isSelected = (name: string): boolean => selected.length === 0 || selected.includes(name);

for (const file of readdirSync(FOLDER).filter((name) => /^\d+-.*\.md$/.test(name) && isSelected(name)))
  print(readCachedRun(file) ?? JSON.stringify(await lessonRun(file)));
if (isSelected("others")) {
  for (const seed of SEEDS) print(JSON.stringify(randomRun(seed)));
  print(JSON.stringify(controllerRun()));
}
