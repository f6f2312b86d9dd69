import { useState, type ReactNode } from "react";
import type { TestId, TestResult } from "../../../../../engine/controller-tests/results";
import { publicBug, testHint, testMessage, testSummary, testTitle } from "../../../../i18n/controller-tests";
import { testResultMessages } from "../../../../i18n/test-results";
import type { TestProgress } from "../../../../worker/protocol/controller-test";
import { Button, ignoreDoubleClick } from "../../../core/components/button";
import { intoView } from "../../../core/hooks/into-view";
import { CountChart } from "./count-chart";
import { ACTIONS, Note, VERDICT } from "./parts";
import { styled } from "../../../core/components/styled";

const MARKS = { passed: "✓", failed: "✗", waiting: "·", skipped: "–" } as const;

const Row = styled("li", VERDICT, "rounded-em-lg border-2");

const Summary = styled("small", "ml-auto text-end text-smaller");

const Toggle = styled(
  "button",
  "flex w-full items-baseline gap-[0.5em] rounded-em-md px-[0.6em] py-[0.2em] text-start wrap-normal",
  "enabled:hover:bg-card disabled:text-mut disabled:opacity-100 phone:py-2.5",
);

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
    <div
      className="test-details grid gap-[0.5em] pr-[0.6em] pb-[0.6em] pl-[2.2em] text-smaller"
      ref={intoView}
    >
      <p>{testMessage(result)}</p>
      {hasAdvice && result.chart && <CountChart points={result.chart} />}
      <div className={ACTIONS}>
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
            <small className="text-smaller text-mut">
              {bug.intro}{" "}
              <a className="underline" href={bug.url} target="_blank" rel="noreferrer">
                {bug.label}
              </a>
            </small>
          </>
        )}
      </div>
      {showsHint && <Note ref={intoView}>{testHint(result.id, exercise)}</Note>}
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
    <Row
      className={result && isExpanded ? "border-(--verdict) bg-card" : "border-transparent"}
      data-test={id}
      data-state={state}
    >
      <Toggle type="button" disabled={!result} aria-expanded={isExpanded} onClick={onToggle}>
        <b className="w-[1em] flex-none text-center text-(--verdict,var(--mut))" aria-hidden>
          {MARKS[state]}
        </b>
        <span>{testTitle(id)}</span>
        {result && <span className="sr-only">{stateText}</span>}
        <Summary className={state === "failed" ? "text-(--verdict)" : "text-mut"}>
          {result ? testSummary(result) : stateText}
        </Summary>
      </Toggle>
      {result && isExpanded && <Details result={result} {...details} />}
    </Row>
  );
}
