/** Tests controller files, each on its own, so that a broken one fails only itself. */
import { EXERCISE_IDS } from "../../../engine/controller-tests/exercises";
import { codeProblemOf, failsAtStartup } from "../../../engine/controller-tests/problems";
import {
  TEST_IDS,
  type TestId,
  type TestOutcome,
  type TestRequest,
  type TestSubject,
} from "../../../engine/controller-tests/results";
import { inputErrorText, testMessage, testSummary } from "../../../app/i18n/controller-tests";
import type { ControllerProblem } from "../../../shared/contracts/controller";
import type { Result } from "../../../shared/result";
import { UserError } from "../../../shared/user-error";
import { TestThread } from "../grading/test-thread";
import { readSamples, readSource } from "./input";
import { CONTROLLER_TESTS } from "./thread-program";

export const DEFAULT_TIMEOUT_SECONDS = 60;
const MAX_TIMEOUT_SECONDS = 86_400;

interface TestOptions {
  readonly exercise?: string | undefined;
  readonly with?: readonly string[] | undefined;
  readonly timeout?: number | undefined;
}

interface Environment {
  readonly threads: number;
  /** The command's name, for messages. */
  readonly command: string;
  readonly onTest?: (fileIndex: number, test: TestId) => void;
}

export interface TestReport {
  readonly id: TestId;
  readonly passed: boolean;
  readonly message: string;
  /** Absent if the test has no result of its own. */
  readonly summary?: string;
  readonly problem?: ControllerProblem | undefined;
}

export interface FileReport {
  readonly file: string;
  readonly tests: readonly TestReport[];
}

const failRemaining = (tests: readonly TestReport[], message: string): TestReport[] => [
  ...tests,
  ...TEST_IDS.slice(tests.length).map((id) => ({ id, passed: false, message })),
];

async function testSubject(
  subject: TestSubject,
  thread: TestThread<TestRequest, TestOutcome>,
  seconds: number,
  onTest: (test: TestId) => void,
): Promise<TestReport[]> {
  const tests: TestReport[] = [];
  for (const id of TEST_IDS) {
    onTest(id);
    const outcome = await thread
      .run({ ...subject, test: id }, seconds)
      .catch((error: unknown) => String(error));
    if (typeof outcome === "string") {
      const reason =
        outcome === "timeout" || outcome === "overdue"
          ? `took more than ${seconds} s of real time. Look for a loop around slow work, or raise the timeout.`
          : `failed inside Kubarium: ${outcome}`;
      return failRemaining(tests, `Testing stopped, because ${id} ${reason}`);
    }
    if (!outcome.ok) throw new UserError(inputErrorText(outcome.error));
    const result = outcome.value;
    const message = testMessage(result);
    if (failsAtStartup(result)) return failRemaining(tests, message);
    tests.push({
      id,
      passed: result.passed,
      message,
      summary: testSummary(result),
      problem: codeProblemOf(result),
    });
  }
  return tests;
}

const IDLE_CONTROLLER = 'export const watch = { for: "Node" }; export function reconcile() {}';

/** A test submits its samples only once the controller runs, so broken files would hide invalid manifests. */
async function validateSamples(manifests: readonly unknown[], seconds: number): Promise<void> {
  const thread = new TestThread(CONTROLLER_TESTS);
  const outcome = await thread.run({ source: IDLE_CONTROLLER, manifests, test: "no-faults" }, seconds);
  await thread.close();
  if (typeof outcome !== "string" && !outcome.ok) throw new UserError(inputErrorText(outcome.error));
}

/** @throws a user error for invalid options, unreadable files and invalid manifests */
export async function testFiles(
  files: readonly string[],
  { exercise: name, with: places = [], timeout = DEFAULT_TIMEOUT_SECONDS }: TestOptions,
  { threads, command, onTest }: Environment,
): Promise<FileReport[]> {
  const exercise = EXERCISE_IDS.find((id) => id === name);
  const choices = EXERCISE_IDS.join(", ");
  if (files.length === 0) throw new UserError("specify at least one controller file");
  if ((name === undefined) === (places.length === 0))
    throw new UserError(`use either --exercise (${choices}) or --with MANIFESTS`);
  if (name !== exercise) throw new UserError(`unknown exercise "${name}"; expected ${choices}`);
  if (!(timeout > 0 && timeout <= MAX_TIMEOUT_SECONDS))
    throw new UserError(`timeout must be a number of seconds above 0, up to ${MAX_TIMEOUT_SECONDS}`);
  const queue: { index: number; file: string; source: Result<string, string> }[] = [];
  for (const [index, file] of files.entries()) queue.push({ index, file, source: await readSource(file) });
  const task = exercise === undefined ? { manifests: await readSamples(places, command) } : { exercise };

  const reports: FileReport[] = [];
  const drainQueue = async (): Promise<void> => {
    const thread = new TestThread(CONTROLLER_TESTS);
    try {
      for (let job = queue.shift(); job !== undefined; job = queue.shift()) {
        const { index, file, source } = job;
        const tests = source.ok
          ? await testSubject({ ...task, source: source.value }, thread, timeout, (id) => onTest?.(index, id))
          : failRemaining([], source.error);
        reports[index] = { file, tests };
      }
    } finally {
      await thread.close();
    }
  };
  await Promise.all(Array.from({ length: threads }, drainQueue));
  if (task.manifests && !reports.some(({ tests }) => tests[0]?.passed))
    await validateSamples(task.manifests, timeout);
  return reports;
}
