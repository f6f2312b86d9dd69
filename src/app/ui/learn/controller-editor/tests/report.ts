/** Summarizes this page's tests for a class. */
import type { TestResult } from "../../../../../engine/controller-tests/results";
import type { TestProgress } from "../../../../worker/protocol/controller-test";
import { isLayerOpen, useNavigation } from "../../../core/navigation/navigation";
import { hasLayer } from "../../../core/navigation/layers";
import { reportOwnTests } from "./test-report";
import { useStage } from "../../../core/session/stage";
import { shownResultOf } from "./show-run";
import { useTests, type TestsState } from "./store";

export const progressOf = ({ subject, running, finished, expanded, error }: TestsState): TestProgress => ({
  exercise: subject && "exercise" in subject ? subject.exercise : undefined,
  running,
  results: finished.map(({ result }) => result),
  expanded,
  error,
});

/** Strips the large history from a result. When a run is shown, the class receives it as the cluster's history. */
const withoutHistory = (result: TestResult): TestResult => ({
  ...result,
  replay: { ...result.replay, history: { ...result.replay.history, entries: [], checkpoints: [] } },
});

function updateReport(): void {
  const tests = useTests.getState();
  const result = shownResultOf(useStage.getState());
  if (isLayerOpen("tests") && tests.subject) {
    const progress = progressOf(tests);
    const results = progress.results.map(withoutHistory);
    reportOwnTests({ shows: "results", progress: { ...progress, results } });
  } else reportOwnTests(result ? { shows: "run", result: withoutHistory(result) } : null);
}

useTests.subscribe(updateReport);
useStage.subscribe((now, before) => shownResultOf(now) !== shownResultOf(before) && updateReport());
useNavigation.subscribe(
  (now, before) => hasLayer(now, "tests") !== hasLayer(before, "tests") && updateReport(),
);
