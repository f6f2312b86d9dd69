import type { ReactNode } from "react";
import { testSummary, testTitle } from "../../../../i18n/controller-tests";
import { testResultMessages } from "../../../../i18n/test-results";
import { Button } from "../../../core/components/button";
import { showTests } from "../../../core/navigation/controller";
import { useIsOpen } from "../../../core/navigation/navigation";
import { leaveTests, useShownResult } from "./show-run";
import { RunBar, Summary } from "./parts";

/** A bar indicating that the stage shows a test's run, with controls to leave the run. */
export function TestRunBar(): ReactNode {
  const result = useShownResult();
  const showsTests = useIsOpen("tests");
  const messages = testResultMessages();
  if (result === undefined || showsTests) return null;
  return (
    <RunBar aria-label={messages.title} data-test-run={result.id}>
      <p>
        <b>{messages.testRun(testTitle(result.id))}</b> <Summary>{testSummary(result)}</Summary>
      </p>
      <Button tone="primary" onClick={() => showTests(true)}>
        {messages.toResults}
      </Button>
      <Button onClick={leaveTests}>{messages.toCluster}</Button>
    </RunBar>
  );
}
