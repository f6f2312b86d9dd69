/**
 * `node .ci/run-ts.mjs src/testing/lessons/runs.ts NAME…` prints runs that every engine must replay identically, one
 * per line. A name is a lesson's file, `random-SEED`, or `controller` for a run with a user's controller.
 * Reuses runs that `npm test -- lessons` cached for this build.
 */
import { readFileSync } from "node:fs";
import process from "node:process";
import { controllerRun } from "../harness/controller-run";
import { randomRun } from "../harness/random-run";
import { RecordedRun } from "../harness/recorded-run";
import { readLesson } from "../../app/lessons/format/read-lesson";
import { readCachedRun } from "./run-cache";
import { Student } from "./student";

const FOLDER = "src/app/lessons";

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

async function runNamed(name: string): Promise<RecordedRun> {
  if (name === "controller") return controllerRun();
  const seed = /^random-(\d+)$/.exec(name)?.[1];
  return seed === undefined ? lessonRun(name) : randomRun(Number(seed));
}

for (const name of process.argv.slice(2))
  process.stdout.write(`${readCachedRun(name) ?? JSON.stringify(await runNamed(name))}\n`);
