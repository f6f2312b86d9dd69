/** The results of a controller's tests, in place of the stage. */
import { useEffect, useRef, type ReactNode } from "react";
import { TEST_IDS, type TestId, type TestResult } from "../../../../../engine/controller-tests/results";
import { testResultMessages } from "../../../../i18n/test-results";
import { attempt } from "../../../core/actions/requests";
import { Button } from "../../../core/components/button";
import { markLine, openController, useExercise } from "../../../core/navigation/controller";
import { EXERCISE_CHOICES } from "../../../core/navigation/layers";
import { useDrafts } from "../drafts";
import { progressOf } from "./report";
import { ResultList, selectedResult } from "./result-list";
import { leaveTests, showRun } from "./show-run";
import { countPassed, expandTest, stopTests, useTests } from "./store";
import { ACTIONS, Note, ResultsPanel } from "./parts";

function NextExercise(): ReactNode {
  const next = EXERCISE_CHOICES[EXERCISE_CHOICES.indexOf(useExercise()) + 1];
  const messages = testResultMessages();
  return (
    <Note as="div" className={ACTIONS} data-state="passed">
      <p>{messages.allPassed}</p>
      {next && (
        <Button tone="primary" onClick={() => openController(next)}>
          {next === "own" ? messages.own : messages.next}
        </Button>
      )}
    </Note>
  );
}

function useMarkedLine(result: TestResult | undefined, source: string | undefined): void {
  const line = result?.passed === false ? result.line : undefined;
  useEffect(() => {
    markLine(line === undefined || source === undefined ? null : { line, source });
    return () => markLine(null);
  }, [line, source]);
}

interface TestResultsProps {
  /** The editor's current text. */
  readonly source: string;
  readonly onRerun: () => void;
}

export function TestResults({ source, onRerun }: TestResultsProps): ReactNode {
  const state = useTests();
  const { subject, running, finished } = state;
  const samples = useDrafts((drafts) => drafts.samples?.text);
  const progress = progressOf(state);
  useMarkedLine(selectedResult(progress), subject?.source);
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    // The button that was pressed may be gone.
    if (document.activeElement === document.body) panel.current?.focus({ preventScroll: true });
  });
  if (subject === null) return null;
  const messages = testResultMessages();
  const isOutdated = source !== subject.source || samples !== state.samples;
  const show = (id: TestId): void => {
    const test = finished.find(({ result }) => result.id === id);
    if (test) attempt(messages.show, showRun(test));
  };
  const action = running ? (
    <Button onClick={() => stopTests()}>{messages.stop}</Button>
  ) : (
    <Button onClick={leaveTests}>{messages.toCluster}</Button>
  );
  const note = isOutdated && (
    <Note as="div" className={ACTIONS} data-outdated>
      <p role="status">{messages.outdated}</p>
      <Button onClick={onRerun}>{messages.again}</Button>
    </Note>
  );
  return (
    <ResultsPanel ref={panel} aria-label={messages.title} tabIndex={-1}>
      <ResultList progress={progress} action={action} note={note} onExpand={expandTest} onShow={show} />
      {!isOutdated && countPassed(finished) === TEST_IDS.length && <NextExercise />}
    </ResultsPanel>
  );
}
