import { useState, type ReactNode } from "react";
import type { TestId } from "../../../controller-tests/results";
import { publicBug, testHint, testMessage, testSummary, testTitle } from "../../../i18n/controller-tests";
import { testResultMessages } from "../../../i18n/test-results";
import type { FinishedTest } from "../../../worker/protocol/controller-test";
import { attempt } from "../../actions/requests";
import { Button, ignoreDoubleClick } from "../../components/button";
import { intoView } from "../../hooks/into-view";
import { CountChart } from "./count-chart";
import { showRun } from "./show-run";
import { expandTest, useTests } from "./store";

const MARKS = { passed: "✓", failed: "✗", waiting: "·", skipped: "–" } as const;

function Details({ test }: { readonly test: FinishedTest }): ReactNode {
  const [showsHint, setShowsHint] = useState(false);
  const exercise = useTests(({ subject }) =>
    subject && "exercise" in subject ? subject.exercise : undefined,
  );
  const messages = testResultMessages();
  const { result } = test;
  const bug = publicBug(result.id);
  // A crash of the code is not the bug that the test looks for.
  const hasAdvice = !result.passed && result.violation.key !== "crashed";
  return (
    <div className="test-details" ref={intoView}>
      <p>{testMessage(result)}</p>
      {hasAdvice && result.chart && <CountChart points={result.chart} />}
      <div className="test-actions">
        <Button tone="primary" onClick={ignoreDoubleClick(() => attempt(messages.show, showRun(test)))}>
          {messages.show}
        </Button>
        {hasAdvice && (
          <>
            <Button aria-expanded={showsHint} onClick={() => setShowsHint(!showsHint)}>
              {messages.hint}
            </Button>
            <small>
              {bug.intro}{" "}
              <a href={bug.url} target="_blank" rel="noreferrer">
                {bug.label}
              </a>
            </small>
          </>
        )}
      </div>
      {showsHint && (
        <p className="test-note" ref={intoView}>
          {testHint(result.id, exercise)}
        </p>
      )}
    </div>
  );
}

interface TestRowProps {
  readonly id: TestId;
  readonly test: FinishedTest | undefined;
  readonly isExpanded: boolean;
}

export function TestRow({ id, test, isExpanded }: TestRowProps): ReactNode {
  const unfinished = useTests(({ running }) => (running ? "waiting" : "skipped"));
  const state = test ? (test.result.passed ? "passed" : "failed") : unfinished;
  const stateText = testResultMessages().states[state];
  return (
    <li data-test={id} data-state={state}>
      <button
        type="button"
        disabled={!test}
        aria-expanded={isExpanded}
        onClick={() => expandTest(isExpanded ? null : id)}
      >
        <b aria-hidden>{MARKS[state]}</b>
        <span>{testTitle(id)}</span>
        {test && <span className="sr-only">{stateText}</span>}
        <small>{test ? testSummary(test.result) : stateText}</small>
      </button>
      {test && isExpanded && <Details test={test} />}
    </li>
  );
}
