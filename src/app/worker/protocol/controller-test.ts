import type { ExerciseId } from "../../../engine/controller-tests/exercises";
import type { InputError, TestId, TestRequest, TestResult } from "../../../engine/controller-tests/results";
import type { Result } from "../../../shared/result";

/** Runs one test of a user's controller on a fresh cluster. Slow, so use a dedicated worker. */
export type ControllerTestRequest = { readonly t: "test-controller" } & TestRequest;

export interface FinishedTest {
  readonly result: TestResult;
  /** The result's replay, as the text of a session file. */
  readonly session: string;
}

export type ControllerTestResponse = Result<FinishedTest, InputError>;

export type TestRunError =
  | { readonly type: "input"; readonly error: InputError }
  | { readonly type: "timeout"; readonly test: TestId; readonly seconds: number }
  | { readonly type: "internal"; readonly message: string };

/** The state of one run of all tests. */
export interface TestProgress {
  readonly exercise: ExerciseId | undefined;
  readonly running: boolean;
  /** In order of arrival. */
  readonly results: readonly TestResult[];
  /** The row that the user opened; null if they closed it, undefined to open the first failure. */
  readonly expanded: TestId | null | undefined;
  readonly error: TestRunError | null;
}

/** The part of the tests that a page shows: the list of results, or one test's run on the stage. */
export type TestReport =
  | { readonly shows: "results"; readonly progress: TestProgress }
  | { readonly shows: "run"; readonly result: TestResult };
