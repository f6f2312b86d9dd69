/** The panel with a controller's test results. The sentences of each result are in `controller-tests.ts`. */
export const testResults = {
  title: "Tests under faults",
  progress: (done: number, total: number) => `Testing: ${done} of ${total} done`,
  score: (passed: number, total: number) => `${passed} of ${total} tests ${passed === 1 ? "passes" : "pass"}`,
  stopped: (done: number, total: number) => `Stopped after ${done} of ${total} tests`,
  doesNotStart: "The controller does not start",
  states: { passed: "passed", failed: "failed", waiting: "waiting…", skipped: "not run" },
  stop: "Stop",
  outdated: "These results are from before your last change.",
  again: "Test again",
  timedOut: (test: string, seconds: number) =>
    `“${test}” was stopped, because your code did not return for ${seconds} s. ` +
    "Look for a loop around slow work, such as a regular expression, a huge string or a huge array.",
  broken: (error: string) => `Kubarium could not run the tests: ${error}`,
  show: "Show me",
  hint: "Hint",
  wanted: "desired",
  chart: (highest: number, last: number, wanted: number) =>
    `Count over time. Highest: ${highest}. At the end: ${last}. Desired: ${wanted}.`,
  allPassed: "This controller handles every tested fault.",
  next: "Next exercise",
  own: "Write your own controller",
  ofTeacher: "Tests of your teacher's controller",
  testRun: (test: string) => `Test: ${test}`,
  toResults: "Back to the results",
  toCluster: "Back to my cluster",
};

export type TestResultMessages = typeof testResults;
