/** "Show me": shows a test's run as a detour of the stage. */
import type { TestResult } from "../../../../../engine/controller-tests/results";
import { testResultMessages } from "../../../../i18n/test-results";
import { USER_CONTROLLER } from "../../../../../shared/contracts/components";
import type { FinishedTest } from "../../../../worker/protocol/controller-test";
import { openInside } from "../../../core/actions/inside-actions";
import { attempt } from "../../../core/actions/requests";
import { showTests } from "../../../core/navigation/controller";
import type { Activity } from "../../../core/session/activities";
import { enterStage, leaveStage, useStage, type StageState } from "../../../core/session/stage";

interface ShownRun extends Activity {
  readonly result: TestResult;
}

const isShownRun = (activity: Activity): activity is ShownRun => activity.kind === "controller-test";

/** The test whose run is on the stage. */
export const shownResultOf = ({ active }: StageState): TestResult | undefined =>
  isShownRun(active) ? active.result : undefined;

export const useShownResult = (): TestResult | undefined => useStage(shownResultOf);

export function showRun({ result, session }: FinishedTest): Promise<void> {
  const { callAt, time, pod } = result.replay;
  const call = { at: callAt ?? time, line: result.line };
  const shown: ShownRun = {
    kind: "controller-test",
    result,
    onEnter: () => openInside({ component: USER_CONTROLLER, detail: pod, call }),
  };
  showTests(false);
  return enterStage(shown, { type: "saved", text: session, origin: "own" });
}

export const leaveRun = (): void => attempt(testResultMessages().toCluster, leaveStage("controller-test"));

export function leaveTests(): void {
  showTests(false);
  leaveRun();
}
