/** Tests a built-in lab's tests: right solutions pass, and near misses fail for the right reason. */
import { describe, expect, it } from "vitest";
import { studentFailureText, taskMessage } from "../../app/i18n/lab-results";
import type { RunExecutor, RunResult, TaskResult } from "../../app/labs/results";
import { runTest } from "../../app/labs/run-test";
import { TestCluster } from "../../app/labs/test-cluster";
import { testSubmission } from "../../app/labs/test-submission";
import { solutionOf, type Lab } from "../../app/lessons/format/lab";
import { readLab } from "../../app/lessons/format/read-lab";
import { findLab } from "../../app/lessons/units/labs";
import { readSession } from "../../cluster/history/read-session";
import { historyOf } from "../../cluster/history/saved-session";
import { Cluster } from "../../engine/lazy/whole";
import { assert, assertDefined } from "../../shared/assert";
import type { ManifestFile } from "../../shared/contracts/manifests";
import { soakUnless } from "../harness/soak";

const SEEDS = [1, 2, 3];

/** The text of one manifest file, or several files. */
type Submission = string | readonly ManifestFile[];

/**
 * `message` is a part of the failure's message that must lead to the cause, and `evidence` a part of the suggested
 * command's output. Without `evidence`, no cause may be hidden from the student.
 */
type NearMiss = readonly [manifests: Submission, message: string | RegExp, evidence?: string | RegExp];

/** The evidence for something that the student has left out. */
export const lacks = (text: string): RegExp => new RegExp(`^(?!.*${text}).+`, "s");

export interface TaskCases {
  /** Solutions that differ from the lab's own, by their description. */
  readonly right: Readonly<Record<string, Submission>>;
  /** Near misses by their description. */
  readonly wrong: Readonly<Record<string, NearMiss>>;
  /** A further near miss that CI runs, since no other case covers its expectation. */
  readonly alsoInCi?: string;
}

export function labFrom(text: string): Lab {
  const read = readLab(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.lab;
}

export const loadLab = async (id: string, language = "en"): Promise<Lab> =>
  labFrom(await assertDefined(findLab(id), `there is no lab ${id}`).loadFile(language));

/** A bug in a model fails the run, so that no test misses it. */
const runStrictly: RunExecutor = (request) =>
  runTest(request, {
    onFault(error) {
      throw error;
    },
  });

/** Ends with the task's first failure, which keeps its session. */
async function testTask(lab: Lab, taskId: string, files: Submission, seed: number): Promise<TaskResult> {
  let session: string | undefined;
  const execute: RunExecutor = async (request) => {
    const outcome = await runStrictly(request);
    session ??= outcome.session;
    return outcome;
  };
  const [tested] = await testSubmission(
    { ...lab, cluster: { ...lab.cluster, seed } },
    typeof files === "string" ? [{ name: "mine.yaml", text: files }] : files,
    { execute, tasks: lab.tasks.filter(({ id }) => id === taskId), isBrief: true },
  );
  const result = assertDefined(tested, `there is no task ${taskId}`);
  return { ...result, runs: result.runs.map((run) => (run.failure ? { ...run, session } : run)) };
}

/** @returns the message of the task's first failure, or "" if it passes */
export const messageOf = async (
  lab: Lab,
  taskId: string,
  files: Submission,
  seed = lab.cluster.seed,
): Promise<string> => taskMessage(lab, await testTask(lab, taskId, files, seed));

/** Runs a command where **Watch the failure** opens. @returns its output */
function outputInReplay({ session = "" }: RunResult, command: string): string {
  const read = readSession(session);
  assert(read.ok, "the failed run has no session");
  const { lines, current } = read.value;
  const replay = Cluster.replay(historyOf(read.value), lines[current]?.time);
  const { code, printed } = new TestCluster(replay).runLine(command);
  expect(code, `${command}\n${printed}`).toBe(0);
  return printed;
}

/**
 * CI runs the lab's whole solution and each task's first near miss, on the first seed. For the first two tasks and the
 * last, it also runs that near miss's command, and for the last but one a solution in another style. For the first,
 * it also runs the starter files and the task's own solution.
 */
export function describeLab(lab: Lab, cases: Readonly<Record<string, TaskCases>>): void {
  const replayed = new Set([0, 1, -1].map((at) => lab.tasks.at(at)?.id));
  const restyled = lab.tasks.at(-2)?.id;
  describe.each(lab.tasks.map(({ id }) => id))("%s", (id) => {
    const { right = {}, wrong = {}, alsoInCi } = cases[id] ?? {};
    it("has a second solution and three near misses", () => {
      expect(Object.keys(right).length).toBeGreaterThanOrEqual(1);
      expect(Object.keys(wrong).length).toBeGreaterThanOrEqual(3);
    });
    it("fails the starter files", soakUnless(id === lab.tasks[0]?.id), async () => {
      expect(await messageOf(lab, id, lab.starterFiles)).not.toBe("");
    });
    it("passes the solutions up to this task", soakUnless(id === lab.tasks[0]?.id), async () => {
      expect(await messageOf(lab, id, solutionOf(lab, id))).toBe("");
    });
    for (const seed of SEEDS) {
      it(`passes the lab's solution, seed ${seed}`, soakUnless(seed === 1), async () => {
        expect(await messageOf(lab, id, solutionOf(lab), seed)).toBe("");
      });
      for (const [index, [name, manifests]] of Object.entries(right).entries())
        it(
          `passes ${name}, seed ${seed}`,
          soakUnless(seed === 1 && index === 0 && id === restyled),
          async () => {
            expect(await messageOf(lab, id, manifests, seed)).toBe("");
          },
        );
    }
    for (const [index, [name, [manifests, message, evidence]]] of Object.entries(wrong).entries()) {
      // The first seed's run serves two cases.
      let first: Promise<TaskResult> | undefined;
      const resultOf = (seed: number): Promise<TaskResult> =>
        seed === 1 ? (first ??= testTask(lab, id, manifests, seed)) : testTask(lab, id, manifests, seed);
      for (const seed of SEEDS)
        it(
          `fails ${name}, seed ${seed}`,
          soakUnless(seed === 1 && (index === 0 || name === alsoInCi)),
          async () => {
            expect(taskMessage(lab, await resultOf(seed))).toMatch(message);
          },
        );
      it(`suggests a command for ${name}`, soakUnless(index === 0 && replayed.has(id)), async () => {
        const run = assertDefined(
          (await resultOf(1)).runs.find(({ failure }) => failure),
          "no run has failed",
        );
        const output = run.command && outputInReplay(run, run.command);
        if (evidence === undefined) expect(run.command ? studentFailureText(lab, run)?.cause : "").toBe("");
        else expect(output, run.command).toMatch(evidence);
      });
    }
  });
}
