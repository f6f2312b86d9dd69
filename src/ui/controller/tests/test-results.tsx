/** The results of a controller's tests, in place of the stage. */
import { useEffect, useRef, type ReactNode } from "react";
import { failsAtStartup } from "../../../controller-tests/problems";
import { TEST_IDS, type TestResult } from "../../../controller-tests/results";
import { inputErrorText, testMessage, testSummary, testTitle } from "../../../i18n/controller-tests";
import { testResultMessages } from "../../../i18n/test-results";
import { Button } from "../../components/button";
import { EXERCISE_CHOICES, markLine, openController, useController } from "../../store/controller";
import { useDrafts } from "../drafts";
import { leaveTests } from "./show-run";
import { countPassed, stopTests, TIMEOUT_SECONDS, useTests, type RunError, type TestsState } from "./store";
import { TestRow } from "./test-row";
import "./tests.css";

function errorText(error: RunError): string {
  const messages = testResultMessages();
  switch (error.type) {
    case "input":
      return inputErrorText(error.error);
    case "timeout":
      return messages.timedOut(testTitle(error.test), TIMEOUT_SECONDS);
    case "internal":
      return messages.broken(error.message);
  }
}

function headingOf({ running, finished }: TestsState): string {
  const { progress, stopped, score } = testResultMessages();
  const total = TEST_IDS.length;
  if (finished.length === total) return score(countPassed(finished), total);
  return (running ? progress : stopped)(finished.length, total);
}

function announcementOf(result: TestResult): string {
  const { passed, failed } = testResultMessages().states;
  return `${testTitle(result.id)}: ${result.passed ? passed : failed}, ${testSummary(result)}`;
}

function NextExercise(): ReactNode {
  const next = useController(({ exercise }) => EXERCISE_CHOICES[EXERCISE_CHOICES.indexOf(exercise) + 1]);
  const messages = testResultMessages();
  return (
    <div className="test-note test-actions" data-state="passed">
      <p>{messages.allPassed}</p>
      {next && (
        <Button tone="primary" onClick={() => openController(next)}>
          {next === "own" ? messages.own : messages.next}
        </Button>
      )}
    </div>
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
  const { subject, running, finished, expanded, error } = state;
  const samples = useDrafts((drafts) => drafts.samples?.text);
  const tests = TEST_IDS.map((id) => finished.find(({ result }) => result.id === id));
  const results = tests.flatMap((test) => test?.result ?? []);
  const startupFailure = results.find(failsAtStartup);
  const selected = results.find(({ id, passed }) => (expanded === undefined ? !passed : id === expanded));
  useMarkedLine(startupFailure ?? selected, subject?.source);
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    // The button that was pressed may be gone.
    if (document.activeElement === document.body) panel.current?.focus({ preventScroll: true });
  });
  if (subject === null) return null;
  const messages = testResultMessages();
  const heading = startupFailure ? messages.doesNotStart : headingOf(state);
  const problem = startupFailure ? testMessage(startupFailure) : error && errorText(error);
  const isOutdated = source !== subject.source || samples !== state.samples;
  return (
    <section ref={panel} className="test-results" aria-label={messages.title} tabIndex={-1}>
      <header className="test-actions">
        <h2>{heading}</h2>
        {running ? (
          <Button onClick={() => stopTests()}>{messages.stop}</Button>
        ) : (
          <Button onClick={leaveTests}>{messages.toCluster}</Button>
        )}
      </header>
      <div role="log" className="sr-only">
        {!startupFailure && finished.map(({ result }) => <p key={result.id}>{announcementOf(result)}</p>)}
        {!running && <p>{heading}</p>}
      </div>
      {isOutdated && (
        <div className="test-note test-actions" data-outdated>
          <p role="status">{messages.outdated}</p>
          <Button onClick={onRerun}>{messages.again}</Button>
        </div>
      )}
      {problem && (
        <p className="test-note" role="alert" data-state="failed">
          {problem}
        </p>
      )}
      {!startupFailure && (
        <ol>
          {TEST_IDS.map((id, i) => (
            <TestRow key={id} id={id} test={tests[i]} isExpanded={id === selected?.id} />
          ))}
        </ol>
      )}
      {!isOutdated && countPassed(finished) === TEST_IDS.length && <NextExercise />}
    </section>
  );
}
