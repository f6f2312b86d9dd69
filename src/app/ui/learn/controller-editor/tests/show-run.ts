/** "Show me": puts a test's run on the stage, and restores the user's own cluster afterwards. */
import { create } from "zustand";
import type { TestResult } from "../../../../../engine/controller-tests/results";
import { testResultMessages } from "../../../../i18n/test-results";
import { USER_CONTROLLER } from "../../../../../shared/contracts/components";
import type { FinishedTest } from "../../../../worker/protocol/controller-test";
import { openInside } from "../../../core/actions/inside-actions";
import { attempt } from "../../../core/actions/requests";
import { onExerciseLeft, showTests } from "../../../core/navigation/controller";
import { lookInside } from "../../../core/navigation/inside";
import { getLayer } from "../../../core/navigation/navigation";
import { onSessionReset } from "../../../core/session/session-reset";
import { openSession } from "../../../core/session/session-startup";
import { beginDetour } from "../../../core/playback/detour";
import { createTaskQueue } from "../../../core/scheduling/task-queue";
import { useTests } from "./store";

interface ShownRun {
  readonly result: TestResult;
  readonly restore: () => Promise<void>;
}

/** The test whose run is on the stage. Cleared when another session starts. */
export const useShownRun = create<ShownRun | null>()(() => null);
onSessionReset(() => useShownRun.setState(null, true));

export const useShownResult = (): TestResult | undefined => useShownRun((run) => run?.result);

/** Serializes session switches. Otherwise a second click could save a test's run as the user's cluster. */
const inTurn = createTaskQueue();

function suspendOwnCluster(): Promise<ShownRun["restore"]> {
  const place = getLayer("inside")?.place;
  return beginDetour(() => place && lookInside(place));
}

export const showRun = ({ result, session }: FinishedTest): Promise<void> =>
  inTurn(async () => {
    showTests(false);
    const restore = useShownRun.getState()?.restore ?? (await suspendOwnCluster());
    await openSession(session, "own");
    useShownRun.setState({ result, restore }, true);
    const { callAt, time, pod } = result.replay;
    const call = { at: callAt ?? time, line: result.line };
    openInside({ component: USER_CONTROLLER, detail: pod, call });
  });

/** Does nothing unless a test's run is on the stage. */
export const returnToOwnCluster = (): Promise<void> => inTurn(async () => useShownRun.getState()?.restore());

export function leaveTests(): void {
  showTests(false);
  attempt(testResultMessages().toCluster, returnToOwnCluster());
}

onExerciseLeft(leaveTests);

// Restore the user's cluster when new tests start, so that the editor does not show the old run's pod status.
useTests.subscribe(({ subject }, before) => {
  if (subject && subject !== before.subject) attempt(testResultMessages().toCluster, returnToOwnCluster());
});
