/** Runs one test under faults to its end. */
import { assert } from "../../../../shared/assert";
import type { TestOutcome, TestRequest, TestResult } from "../../results";
import { runControllerTest } from "../run-test";

export function outcomeOf(request: TestRequest): TestOutcome {
  const steps = runControllerTest(request);
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

export function resultOf(request: TestRequest): TestResult {
  const outcome = outcomeOf(request);
  assert(outcome.ok, () => JSON.stringify(outcome));
  return outcome.value;
}
