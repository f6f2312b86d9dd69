/** Lives futures, several at a time: here, and in threads of their own. */
import { fileURLToPath } from "node:url";
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";
import "../../late/whole";
import type { Future, Variation } from "../../futures/experiment";
import { liveFuture, type Past } from "../../futures/living/live";
import { isRecord } from "../../shared/record";
import { keepTwin, twinNamed } from "../../sim/cluster/twin/twins";
import { reportFault } from "../../worker/report-fault";

/** A new thread is slow at first: it is to live as many futures as this at least. */
const WORTH_IT = 4;
/** By this a thread knows that it is one of these. */
const TASK = "live futures";

/** What all threads are given. */
interface Task {
  readonly task: typeof TASK;
  readonly past: Past;
  readonly variations: readonly Variation[];
  /** How many of them somebody has taken, the first ones first. */
  readonly taken: Int32Array;
  readonly twin: unknown;
}

/** What a thread tells of a future that it has lived. */
interface Told {
  readonly i: number;
  readonly future: Future;
}

function lived(past: Past, variation: Variation): Future {
  const life = liveFuture(past, variation, undefined, { onFault: reportFault });
  for (;;) {
    const { done, value } = life.next();
    if (done === true) return value;
  }
}

/** Takes one after the other until none is left; when one fails, nobody waits for the others any more. */
function liveSome({ past, variations, taken }: Task, tell: (told: Told) => void): void {
  try {
    for (;;) {
      const i = Atomics.add(taken, 0, 1);
      const variation = variations[i];
      if (variation === undefined) return;
      tell({ i, future: lived(past, variation) });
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
export async function liveAll(
  past: Past,
  variations: readonly Variation[],
  threads: number,
  onProgress?: (begun: number) => void,
): Promise<readonly Future[]> {
  const futures: Future[] = [];
  const hear = ({ i, future }: Told): void => void (futures[i] = future);
  const taken = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const task: Task = { task: TASK, past, variations, taken, twin: twinNamed(past.history.config.twin ?? "") };
  const helpers = Math.min(threads, Math.floor(variations.length / WORTH_IT)) - 1;
  const helped = Array.from({ length: Math.max(0, helpers) }, () => {
    const worker = new Worker(fileURLToPath(import.meta.url), { workerData: task });
    worker.on("message", hear);
    return new Promise<void>((resolve, reject) => worker.on("error", reject).on("exit", () => resolve()));
  });
  // Other threads are not heard while this one works: only what they have taken is seen.
  const report = (): void => onProgress?.(Math.min(Atomics.load(taken, 0) + 1, variations.length));
  report();
  liveSome(task, (told) => {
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
  liveSome(given, (told) => parentPort?.postMessage(told));
}

serve(workerData);
