/** Lives futures, several at a time: here, and in threads of their own. */
import { fileURLToPath } from "node:url";
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";
import { liveRollouts } from "../../futures/living/rollouts";
import "../../late/whole";
import type { Future, Variation } from "../../futures/experiment";
import { liveFuture, type Past } from "../../futures/living/live";
import { isRecord } from "../../shared/record";
import { keepTwin, twinNamed } from "../../sim/cluster/twin/twins";
import { reportFault } from "../../worker/report-fault";

/** A new thread is slow at first: it is to live as many batches as this at least. */
const WORTH_IT = 4;
/** By this a thread knows that it is one of these. */
const TASK = "live futures";

/** What all threads are given. */
interface Task {
  readonly task: typeof TASK;
  readonly past: Past;
  readonly variations: readonly Variation[];
  /** How many batches somebody has taken, and how many futures are done. */
  readonly taken: Int32Array;
  readonly twin: unknown;
}

/** What a thread tells of a future that it has lived. */
interface ThreadMessage {
  readonly i: number;
  readonly future: Future;
}

function finish<T>(life: Generator<unknown, T, undefined>): T {
  for (;;) {
    const { done, value } = life.next();
    if (done === true) return value;
  }
}

const isRollout = ({ what }: Variation): boolean => what.key === "restart";

/** What one thread takes at a time: all rollouts, or one other future. */
const batchesOf = (variations: readonly Variation[]): readonly (readonly Variation[])[] =>
  [variations.filter(isRollout), ...variations.filter((one) => !isRollout(one)).map((one) => [one])].filter(
    (batch) => batch.length > 0,
  );

/** Takes one after the other until none is left; when one fails, nobody waits for the others any more. */
function runBatches({ past, variations, taken }: Task, tell: (told: ThreadMessage) => void): void {
  const batches = batchesOf(variations);
  const options = { onFault: reportFault };
  const done = (future: Future, variation: Variation): void => {
    Atomics.add(taken, 1, 1);
    tell({ i: variations.indexOf(variation), future });
  };
  try {
    for (;;) {
      const batch = batches[Atomics.add(taken, 0, 1)] ?? [];
      const [first] = batch;
      if (first === undefined) return;
      if (batch.length > 1) finish(liveRollouts(past, batch, done, options));
      else done(finish(liveFuture(past, first, undefined, options)), first);
    }
  } catch (error) {
    Atomics.store(taken, 0, variations.length);
    throw error;
  }
}

/**
 * This thread takes part: it has lived the past, and is several times as quick by that as a new one.
 * @param threads so many at most, this one among them
 * @returns them in the order of the variations
 */
export async function runScenarios(
  past: Past,
  variations: readonly Variation[],
  threads: number,
  onProgress?: (begun: number) => void,
): Promise<readonly Future[]> {
  const futures: Future[] = [];
  const hear = ({ i, future }: ThreadMessage): void => void (futures[i] = future);
  const taken = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
  const task: Task = { task: TASK, past, variations, taken, twin: twinNamed(past.history.config.twin ?? "") };
  const helpers = Math.min(threads, Math.floor(batchesOf(variations).length / WORTH_IT)) - 1;
  const helped = Array.from({ length: Math.max(0, helpers) }, () => {
    const worker = new Worker(fileURLToPath(import.meta.url), { workerData: task });
    worker.on("message", hear);
    return new Promise<void>((resolve, reject) => worker.on("error", reject).on("exit", () => resolve()));
  });
  // Other threads are not heard while this one works: only their count is seen.
  const report = (): void => onProgress?.(Math.min(Atomics.load(taken, 1) + 1, variations.length));
  report();
  runBatches(task, (told) => {
    hear(told);
    report();
  });
  await Promise.all(helped);
  return futures;
}

const isTask = (given: unknown): given is Task => isRecord(given) && given["task"] === TASK;

function serve(given: unknown): void {
  if (isMainThread || !isTask(given)) return;
  keepTwin(given.twin);
  runBatches(given, (told) => parentPort?.postMessage(told));
}

serve(workerData);
