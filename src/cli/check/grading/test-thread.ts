/** Runs tests in a worker thread, which can be terminated even while a user's code blocks it. */
import { on, once } from "node:events";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { parentPort, Worker, workerData, type ResourceLimits } from "node:worker_threads";

/** Each thread holds a whole simulation in memory. */
const MAX_THREADS = 4;
/** A test that makes progress may take this many timeouts in all, so that a busy machine fails no right solution. */
export const MAX_TIMEOUTS_PER_TEST = 10;
/** A timeout is counted in ticks, so that the time in which the process is suspended does not count. */
const TICKS_PER_TIMEOUT = 20;

/** `timeout`: a test made no progress for the timeout. `overdue`: it made progress, but used up all its timeouts. */
export type Timeout = "timeout" | "overdue";

export const threadCount = (): number => Math.min(MAX_THREADS, availableParallelism());

export interface ThreadProgram<Request, Outcome> {
  /** The `workerData` of its threads, since a bundle has several programs in one module. */
  readonly name: string;
  /** The URL of the module that calls `serveInThread`. */
  readonly module: string;
  readonly resourceLimits?: ResourceLimits;
  readonly run: (request: Request, onProgress: () => void) => Outcome | Promise<Outcome>;
}

/** Starts on first use, and again after a failure. It is reused otherwise, since a warm JIT is much faster. */
export class TestThread<Request, Outcome> {
  readonly #program: ThreadProgram<Request, Outcome>;
  #worker: Worker | undefined;

  constructor(program: ThreadProgram<Request, Outcome>) {
    this.#program = program;
  }

  /** Times out after `seconds` without progress. Rejects if the thread crashes. */
  async run(request: Request, seconds: number): Promise<Outcome | Timeout> {
    const stalled = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    let [ticks, progressTick] = [0, 0];
    const isOverdue = (): boolean => ticks > MAX_TIMEOUTS_PER_TEST * TICKS_PER_TIMEOUT;
    const tick = (): void => {
      ticks++;
      if (isOverdue() || ticks - progressTick > TICKS_PER_TIMEOUT) stalled.abort();
    };
    try {
      const worker = this.#worker ?? (await this.#start());
      timer = setInterval(tick, (seconds * 1000) / TICKS_PER_TIMEOUT);
      worker.postMessage(request);
      for await (const [message] of on(worker, "message", { signal: stalled.signal })) {
        // `serveInThread` posts undefined for progress, and then the outcome.
        if (message !== undefined) return message as Outcome;
        progressTick = ticks;
      }
      return "timeout";
    } catch (error) {
      clearInterval(timer);
      await this.close();
      if (stalled.signal.aborted) return isOverdue() ? "overdue" : "timeout";
      throw error;
    } finally {
      clearInterval(timer);
    }
  }

  async #start(): Promise<Worker> {
    const { name, module, resourceLimits } = this.#program;
    // The caller's Node flags, such as --input-type, may be invalid for a thread.
    const worker = new Worker(fileURLToPath(module), { workerData: name, execArgv: [], resourceLimits });
    this.#worker = worker;
    // Without a listener, an error between two tests would end the process.
    worker.on("error", () => {
      if (this.#worker === worker) this.#worker = undefined;
    });
    await once(worker, "message");
    return worker;
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = undefined;
  }
}

/** Answers requests if this thread was started for the program, and does nothing otherwise. */
export function serveInThread<Request, Outcome>({ name, run }: ThreadProgram<Request, Outcome>): void {
  if (workerData !== name) return;
  const post = (message?: Outcome | "ready"): void => parentPort?.postMessage(message);
  // An unhandled rejection ends the thread with its error.
  parentPort?.on(
    "message",
    (request: Request) => void Promise.resolve(run(request, () => post())).then(post),
  );
  post("ready");
}
