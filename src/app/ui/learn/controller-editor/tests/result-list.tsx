/** The heading and the rows of test results, for the page that runs the tests and for a class. */
import type { ReactNode } from "react";
import { failsAtStartup } from "../../../../../engine/controller-tests/problems";
import { TEST_IDS, type TestId, type TestResult } from "../../../../../engine/controller-tests/results";
import { inputErrorText, testMessage, testSummary, testTitle } from "../../../../i18n/controller-tests";
import { testResultMessages } from "../../../../i18n/test-results";
import type { TestProgress, TestRunError } from "../../../../worker/protocol/controller-test";
import { TestRow } from "./test-row";
import { ACTIONS, Note } from "./parts";

function errorText(error: TestRunError): string {
  const messages = testResultMessages();
  switch (error.type) {
    case "input":
      return inputErrorText(error.error);
    case "timeout":
      return messages.timedOut(testTitle(error.test), error.seconds);
    case "internal":
      return messages.broken(error.message);
  }
}

function headingOf({ running, results }: TestProgress): string {
  const { progress, stopped, score, doesNotStart } = testResultMessages();
  const total = TEST_IDS.length;
  if (results.some(failsAtStartup)) return doesNotStart;
  if (results.length === total) return score(results.filter(({ passed }) => passed).length, total);
  return (running ? progress : stopped)(results.length, total);
}

function announcementOf(result: TestResult): string {
  const { passed, failed } = testResultMessages().states;
  return `${testTitle(result.id)}: ${result.passed ? passed : failed}, ${testSummary(result)}`;
}

const resultOf = ({ results }: TestProgress, test: TestId): TestResult | undefined =>
  results.find(({ id }) => id === test);

/** The result whose details are shown. */
export const selectedResult = (progress: TestProgress): TestResult | undefined =>
  progress.results.find(failsAtStartup) ??
  TEST_IDS.flatMap((id) => resultOf(progress, id) ?? []).find(({ id, passed }) =>
    progress.expanded === undefined ? !passed : id === progress.expanded,
  );

interface ResultListProps {
  readonly progress: TestProgress;
  /** Content shown beside the heading. */
  readonly action?: ReactNode;
  /** Content shown above the rows. */
  readonly note?: ReactNode;
  readonly onExpand: (id: TestId | null) => void;
  /** Opens a test's run. If omitted, the button is hidden. */
  readonly onShow?: (id: TestId) => void;
}

export function ResultList({ progress, action, note, onExpand, onShow }: ResultListProps): ReactNode {
  const { exercise, running, results, error } = progress;
  const startupFailure = results.find(failsAtStartup);
  const heading = headingOf(progress);
  const problem = startupFailure ? testMessage(startupFailure) : error && errorText(error);
  const selected = selectedResult(progress)?.id;
  return (
    <>
      <header className={ACTIONS}>
        <h2 className="flex-auto text-largest font-semibold">{heading}</h2>
        {action}
      </header>
      <div role="log" className="sr-only">
        {!startupFailure && results.map((result) => <p key={result.id}>{announcementOf(result)}</p>)}
        {!running && <p>{heading}</p>}
      </div>
      {note}
      {problem && (
        <Note role="alert" data-state="failed">
          {problem}
        </Note>
      )}
      {!startupFailure && (
        <ol className="[[data-outdated]~&]:*:[--verdict:var(--mut)]!">
          {TEST_IDS.map((id) => (
            <TestRow
              key={id}
              id={id}
              result={resultOf(progress, id)}
              exercise={exercise}
              running={running}
              isExpanded={id === selected}
              onToggle={() => onExpand(id === selected ? null : id)}
              onShow={onShow && (() => onShow(id))}
            />
          ))}
        </ol>
      )}
    </>
  );
}
