/** Runs a controller's tests in the pool of workers, and holds their results. */
import { create } from "zustand";
import { failsAtStartup } from "../../../../../engine/controller-tests/problems";
import { TEST_IDS, type TestId, type TestSubject } from "../../../../../engine/controller-tests/results";
import {
  defaultWorkerCount,
  runInWorkers,
  type ScenarioBatch,
} from "../../../../worker/client/scenario-pool";
import type {
  ControllerTestResponse,
  FinishedTest,
  TestProgress,
  TestRunError,
} from "../../../../worker/protocol/controller-test";
import { onExerciseLeft, showTests } from "../../../core/navigation/controller";
import { useDrafts } from "../drafts";
import { leaveRun, leaveTests } from "./show-run";

/** Wall-clock timeout. JavaScript built-ins do not count against the sandbox's budget, so only this stops them. */
const TIMEOUT_SECONDS = 30;

export interface TestsState extends Pick<TestProgress, "running" | "expanded" | "error"> {
  readonly subject: TestSubject | null;
  /** The draft of the sample manifests when the run started. */
  readonly samples: string | undefined;
  /** Finished tests, in order of completion. */
  readonly finished: readonly FinishedTest[];
}

const INITIAL_STATE: TestsState = {
  subject: null,
  samples: undefined,
  running: false,
  finished: [],
  expanded: undefined,
  error: null,
};

export const useTests = create<TestsState>()(() => INITIAL_STATE);

let batch: ScenarioBatch | undefined;

export function stopTests(error: TestRunError | null = null): void {
  batch?.stop();
  useTests.setState({ running: false, error });
}

export const expandTest = (expanded: TestId | null): void => useTests.setState({ expanded });

export const countPassed = (finished: readonly FinishedTest[]): number =>
  finished.filter(({ result }) => result.passed).length;

function addResult(response: ControllerTestResponse, onPassed?: () => void): void {
  if (!response.ok) {
    stopTests({ type: "input", error: response.error });
    return;
  }
  const finished = [...useTests.getState().finished, response.value];
  useTests.setState({ finished, running: finished.length < TEST_IDS.length });
  if (failsAtStartup(response.value.result)) stopTests();
  if (countPassed(finished) === TEST_IDS.length) onPassed?.();
}

/** Shows the results panel. Runs are deterministic, so an unchanged subject keeps its results. */
export function runTests(subject: TestSubject, onPassed?: () => void): void {
  const last = useTests.getState();
  const isReusable =
    (last.running || last.finished.length === TEST_IDS.length) &&
    JSON.stringify(last.subject) === JSON.stringify(subject);
  const samples = useDrafts.getState().samples?.text;
  useTests.setState(isReusable ? { samples } : { ...INITIAL_STATE, subject, samples, running: true });
  showTests(true);
  if (isReusable) return;
  // The editor would otherwise show the old run's pod status.
  leaveRun();
  batch?.stop();
  const requests = TEST_IDS.map((test) => ({ t: "test-controller", ...subject, test }) as const);
  batch = runInWorkers(requests, {
    maxWorkers: defaultWorkerCount(),
    onResult: (response: ControllerTestResponse) => addResult(response, onPassed),
    timeout: {
      seconds: TIMEOUT_SECONDS,
      onTimeout: ({ test }) => stopTests({ type: "timeout", test, seconds: TIMEOUT_SECONDS }),
    },
  });
  batch.done.catch((error: unknown) =>
    stopTests({ type: "internal", message: error instanceof Error ? error.message : String(error) }),
  );
}

onExerciseLeft(() => {
  leaveTests();
  batch?.stop();
  useTests.setState(INITIAL_STATE);
});
