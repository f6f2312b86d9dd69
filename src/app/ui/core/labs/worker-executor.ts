/** Executes the runs of a lab in workers of the pool. */
import { rejection, type RunExecutor, type RunOutcome } from "../../../labs/results";
import { defaultWorkerCount, runInWorkers } from "../../../worker/client/scenario-pool";
import type { LabTestRequest } from "../../../worker/protocol/lab-test";

/** Real time without progress, after which a run's worker is terminated. */
const TIMEOUT_SECONDS = 20;

/** The user waits for the results while the page is nearly idle, so two cores run two tests. */
export const labWorkerCount = (): number =>
  Math.max(defaultWorkerCount(), Math.min(2, navigator.hardwareConcurrency));

/** A run rejects with the signal's reason when that aborts, and with an error if its worker cannot load. */
export const workerExecutor =
  (signal: AbortSignal): RunExecutor =>
  async (request) => {
    signal.throwIfAborted();
    let outcome = rejection({ type: "timeout", seconds: TIMEOUT_SECONDS });
    const { done, stop } = runInWorkers<LabTestRequest, RunOutcome>([{ t: "test-lab", ...request }], {
      maxWorkers: 1,
      onResult: (result) => (outcome = result),
      timeout: { seconds: TIMEOUT_SECONDS, onTimeout: () => undefined },
    });
    signal.addEventListener("abort", stop);
    await done.finally(() => signal.removeEventListener("abort", stop));
    signal.throwIfAborted();
    return outcome;
  };
