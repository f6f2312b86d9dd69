import type { RunOutcome } from "../../labs/results";
import type { LabTestRequest } from "../protocol/lab-test";
import type { FromWorker } from "../protocol/protocol";
import { reportFault } from "../report-fault";
import { createHeartbeat } from "./heartbeat";

/** The runner is in a higher layer than the lazy parts, so it is imported here. */
export function runLabTest(
  request: LabTestRequest,
  clock: () => number,
  post: (message: Extract<FromWorker, { t: "alive" }>) => void,
  reply: (outcome: RunOutcome) => void,
): void {
  const pulse = createHeartbeat(clock, (at) => post({ t: "alive", at }));
  import("../../labs/run-test")
    .then(({ runTest }) => runTest(request, { pulse, onFault: reportFault }))
    // An error event ends the worker, which may never repeat a failed import.
    .then(reply, (error: unknown) => reportError(error));
}
