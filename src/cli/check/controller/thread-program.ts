import "../../../engine/lazy/whole";
import type { TestOutcome, TestRequest } from "../../../engine/controller-tests/results";
import { runControllerTest } from "../../../engine/controller-tests/runner/run-test";
import { serveInThread, type ThreadProgram } from "../grading/test-thread";

export const CONTROLLER_TESTS: ThreadProgram<TestRequest, TestOutcome> = {
  name: "kubarium: test controllers",
  module: import.meta.url,
  run(request, onProgress) {
    const steps = runControllerTest(request);
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) onProgress();
    return step.value;
  },
};

serveInThread(CONTROLLER_TESTS);
