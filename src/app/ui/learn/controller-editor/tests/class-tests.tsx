/** The teacher's test results and test run, on a student's device. */
import { useState, type ReactNode } from "react";
import type { TestResult } from "../../../../../engine/controller-tests/results";
import { testMessage, testSummary, testTitle } from "../../../../i18n/controller-tests";
import { testResultMessages } from "../../../../i18n/test-results";
import type { TestProgress } from "../../../../worker/protocol/controller-test";
import { ResultList } from "./result-list";
import { ResultsPanel, RunBar, Summary } from "./parts";

export function ClassTestResults({ progress }: { readonly progress: TestProgress }): ReactNode {
  // A student may open another row, until the teacher does.
  const [choice, setChoice] = useState({ teacher: progress.expanded, expanded: progress.expanded });
  if (choice.teacher !== progress.expanded)
    setChoice({ teacher: progress.expanded, expanded: progress.expanded });
  const messages = testResultMessages();
  return (
    <ResultsPanel aria-label={messages.title}>
      <ResultList
        progress={{ ...progress, expanded: choice.expanded }}
        action={<small className="text-smaller text-mut">{messages.ofTeacher}</small>}
        onExpand={(expanded) => setChoice({ ...choice, expanded })}
      />
    </ResultsPanel>
  );
}

/** Includes the explanation, which the teacher's page shows in the editor. */
export function ClassTestRunBar({ result }: { readonly result: TestResult }): ReactNode {
  const messages = testResultMessages();
  return (
    <RunBar aria-label={messages.title} data-test-run={result.id}>
      <p role="status">
        <b>{messages.testRun(testTitle(result.id))}</b> <Summary>{testSummary(result)}</Summary>
        <small className="mt-[0.2em] block text-smaller/tight">{testMessage(result)}</small>
      </p>
    </RunBar>
  );
}
