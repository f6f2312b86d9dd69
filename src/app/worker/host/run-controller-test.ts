import { lazyTestRunner } from "../../../engine/controller-tests/lazy-runner";
import type { TestRequest } from "../../../engine/controller-tests/results";
import { ok } from "../../../shared/result";
import { sessionOf, writeSession } from "../../../cluster/history/saved-session";
import type { ControllerTestResponse } from "../protocol/controller-test";
import type { FromWorker } from "../protocol/protocol";
import { reportFault } from "../report-fault";

const HEARTBEAT_MS = 1000;

/** Runs one test synchronously. Its heartbeats let the page distinguish a slow device from a blocked worker. */
export function runTestRequest(
  request: TestRequest,
  clock: () => number,
  post: (message: Extract<FromWorker, { t: "alive" }>) => void,
): ControllerTestResponse {
  const run = lazyTestRunner.get()(request, { onFault: reportFault });
  let lastHeartbeatAt = -Infinity;
  for (;;) {
    if (clock() - lastHeartbeatAt >= HEARTBEAT_MS) {
      lastHeartbeatAt = clock();
      post({ t: "alive", at: 0 });
    }
    const { done, value: outcome } = run.next();
    if (done !== true) continue;
    if (!outcome.ok) return outcome;
    const { history, time } = outcome.value.replay;
    // Drop the history after the replay's end time, since a session cannot contain later entries.
    const entries = history.entries.filter(({ at }) => at <= time);
    const checkpoints = history.checkpoints.filter(({ at }) => at <= time);
    return ok({
      result: outcome.value,
      session: writeSession(sessionOf({ ...history, entries, checkpoints }, time)),
    });
  }
}
