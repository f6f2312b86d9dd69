/** Runs tests in a worker thread, which can be terminated even while a user's code blocks it. */
import { on, once } from "node:events";
import { fileURLToPath } from "node:url";
import { parentPort, Worker, workerData } from "node:worker_threads";
import "../../../engine/lazy/whole";
import type { TestOutcome, TestRequest } from "../../../engine/controller-tests/results";
import { runControllerTest } from "../../../engine/controller-tests/runner/run-test";

/** The `workerData` of these threads. */
const TASK = "kubarium: test controllers";

/** A test that makes progress may take this many timeouts in all, so that a busy machine fails no right solution. */
const MAX_TIMEOUTS_PER_TEST = 10;

/** Starts on first use, and again after a failure. It is reused otherwise, since a warm JIT is much faster. */
export class TestThread {
  #worker: Worker | undefined;

  /** Times out after `seconds` without progress. Rejects if the thread crashes. */
  async run(request: TestRequest, seconds: number): Promise<TestOutcome | "timeout"> {
    const stalled = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    try {
      if (this.#worker === undefined) {
        // The caller's Node flags, such as --input-type, may be invalid for a thread.
        this.#worker = new Worker(fileURLToPath(import.meta.url), { workerData: TASK, execArgv: [] });
        await once(this.#worker, "message");
      }
      const deadline = performance.now() + MAX_TIMEOUTS_PER_TEST * seconds * 1000;
      timer = setTimeout(() => stalled.abort(), seconds * 1000);
      this.#worker.postMessage(request);
      for await (const [message] of on(this.#worker, "message", { signal: stalled.signal })) {
        // The listener below posts undefined for each step, and then the outcome.
        if (message !== undefined) return message as TestOutcome;
        if (performance.now() < deadline) timer.refresh();
        else stalled.abort();
      }
      return "timeout";
    } catch (error) {
      await this.close();
      if (stalled.signal.aborted) return "timeout";
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = undefined;
  }
}

if (workerData === TASK) {
  parentPort?.on("message", (request: TestRequest) => {
    const steps = runControllerTest(request);
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) parentPort?.postMessage(undefined);
    parentPort?.postMessage(step.value);
  });
  parentPort?.postMessage("ready");
}
