import type { InputError, TestRequest, TestResult } from "../../controller-tests/results";
import type { Result } from "../../shared/result";

/** Runs one test of a user's controller on a fresh cluster. Slow, so use a dedicated worker. */
export type ControllerTestRequest = { readonly t: "test-controller" } & TestRequest;

export interface FinishedTest {
  readonly result: TestResult;
  /** The result's replay, as the text of a session file. */
  readonly session: string;
}

export type ControllerTestResponse = Result<FinishedTest, InputError>;
