import { useState, type ReactNode } from "react";
import type { TestId, TestResult } from "../../../../../engine/controller-tests/results";
import { publicBug, testHint, testMessage, testSummary, testTitle } from "../../../../i18n/controller-tests";
import { testResultMessages } from "../../../../i18n/test-results";
import type { TestProgress } from "../../../../worker/protocol/controller-test";
import { Button, ignoreDoubleClick } from "../../../core/components/button";
import { intoView } from "../../../core/hooks/into-view";
import { CountChart } from "./count-chart";

const MARKS = { passed: "✓", failed: "✗", waiting: "·", skipped: "–" } as const;

interface DetailsProps extends Pick<TestProgress, "exercise"> {
  readonly result: TestResult;
  readonly onShow: (() => void) | undefined;
}

function Details({ result, exercise, onShow }: DetailsProps): ReactNode {
  const [showsHint, setShowsHint] = useState(false);
  const messages = testResultMessages();
  const bug = publicBug(result.id);
  // A crash of the code is not the bug that the test looks for.
  const hasAdvice = !result.passed && result.violation.key !== "crashed";
  return (
    <div className="test-details" ref={intoView}>
      <p>{testMessage(result)}</p>
      {hasAdvice && result.chart && <CountChart points={result.chart} />}
      <div className="test-actions">
        {onShow && (
          <Button tone="primary" onClick={ignoreDoubleClick(onShow)}>
            {messages.show}
          </Button>
        )}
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

interface TestRowProps extends Omit<DetailsProps, "result">, Pick<TestProgress, "running"> {
  readonly id: TestId;
  readonly result: TestResult | undefined;
  readonly isExpanded: boolean;
  readonly onToggle: () => void;
}

export function TestRow({ id, result, running, isExpanded, onToggle, ...details }: TestRowProps): ReactNode {
  const unfinished = running ? "waiting" : "skipped";
  const state = result ? (result.passed ? "passed" : "failed") : unfinished;
  const stateText = testResultMessages().states[state];
  return (
    <li data-test={id} data-state={state}>
      <button type="button" disabled={!result} aria-expanded={isExpanded} onClick={onToggle}>
        <b aria-hidden>{MARKS[state]}</b>
        <span>{testTitle(id)}</span>
        {result && <span className="sr-only">{stateText}</span>}
        <small>{result ? testSummary(result) : stateText}</small>
      </button>
      {result && isExpanded && <Details result={result} {...details} />}
    </li>
  );
}
