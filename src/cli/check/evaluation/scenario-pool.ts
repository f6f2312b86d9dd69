/** Runs scenarios in parallel, on the main thread and in worker threads. */
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";
import { runRolloutScenarios } from "../../../engine/scenarios/runner/rollouts";
import "../../../engine/lazy/whole";
import type { ScenarioResult, Scenario } from "../../../engine/scenarios/experiment";
import { runScenario, type BranchPoint } from "../../../engine/scenarios/runner/run-scenario";
import { enableControllerWatchdog } from "../../server/controller-watchdog";
import { isRecord } from "../../../shared/data/record";
import { registerTwin, twinByHash } from "../../../cluster/twin/twins";
import { reportFault } from "../../../app/worker/report-fault";

/** A new thread starts with a cold JIT, so fewer batches do not pay for it. */
const MIN_BATCHES_PER_THREAD = 4;
/** Marks the `workerData` of this pool's threads. */
const TASK = "run scenarios";

/** The input that all threads share. */
interface Task {
  readonly task: typeof TASK;
  readonly past: BranchPoint;
  readonly variations: readonly Scenario[];
  /** Shared counters: claimed batches, and finished scenarios. */
  readonly counters: Int32Array;
  readonly twin: unknown;
}

/** The result of the scenario with index `i`. */
interface ThreadMessage {
  readonly i: number;
  readonly future: ScenarioResult;
}

function finish<T>(run: Generator<unknown, T, undefined>): T {
  for (;;) {
    const { done, value } = run.next();
    if (done === true) return value;
  }
}

const isRollout = ({ what }: Scenario): boolean => what.key === "restart";

/** A batch is the unit of work: all rollouts, or one other scenario. */
const batchesOf = (variations: readonly Scenario[]): readonly (readonly Scenario[])[] =>
  [variations.filter(isRollout), ...variations.filter((one) => !isRollout(one)).map((one) => [one])].filter(
    (batch) => batch.length > 0,
  );

/** Claims batches until none is left. An error cancels the unclaimed ones. */
function runBatches({ past, variations, counters }: Task, emit: (message: ThreadMessage) => void): void {
  const batches = batchesOf(variations);
  const options = { onFault: reportFault };
  const done = (future: ScenarioResult, variation: Scenario): void => {
    Atomics.add(counters, 1, 1);
    emit({ i: variations.indexOf(variation), future });
  };
  try {
    for (;;) {
      const batch = batches[Atomics.add(counters, 0, 1)] ?? [];
      const [first] = batch;
      if (first === undefined) return;
      if (isRollout(first)) finish(runRolloutScenarios(past, batch, done, options));
      else done(finish(runScenario(past, first, undefined, options)), first);
    }
  } catch (error) {
    Atomics.store(counters, 0, variations.length);
    throw error;
  }
}

/**
 * The calling thread takes part: its JIT is warm, so it is several times as fast as a new one.
 * @param threads the maximum, including the calling thread
 * @returns the results in the order of the variations; undefined where a thread delivered none
 */
export async function runScenarios(
  past: BranchPoint,
  variations: readonly Scenario[],
  threads: number,
  onProgress?: (started: number) => void,
): Promise<readonly (ScenarioResult | undefined)[]> {
  const results: ScenarioResult[] = [];
  const collect = ({ i, future }: ThreadMessage): void => void (results[i] = future);
  const counters = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
  const task: Task = {
    task: TASK,
    past,
    variations,
    counters,
    twin: twinByHash(past.history.config.twin ?? ""),
  };
  const workerCount =
    Math.min(threads, Math.floor(batchesOf(variations).length / MIN_BATCHES_PER_THREAD)) - 1;
  const workers = Array.from({ length: Math.max(0, workerCount) }, () =>
    new Worker(fileURLToPath(import.meta.url), { workerData: task }).on("message", collect),
  );
  const exits = workers.map((worker) => once(worker, "exit"));
  // Messages are not delivered while this thread is busy, so progress comes from the shared counter.
  const report = (): void => onProgress?.(Math.min(Atomics.load(counters, 1) + 1, variations.length));
  report();
  try {
    runBatches(task, (message) => {
      collect(message);
      report();
    });
    await Promise.all(exits);
  } finally {
    // After an error, other threads may still be running, or fail too.
    await Promise.allSettled([...exits, ...workers.map((worker) => worker.terminate())]);
  }
  return results;
}

const isTask = (data: unknown): data is Task => isRecord(data) && data["task"] === TASK;

function serve(data: unknown): void {
  if (isMainThread || !isTask(data)) return;
  enableControllerWatchdog();
  registerTwin(data.twin);
  runBatches(data, (message) => parentPort?.postMessage(message));
}

serve(workerData);
