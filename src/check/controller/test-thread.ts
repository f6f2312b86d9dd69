/** Runs tests in a worker thread, which can be terminated even while a user's code blocks it. */
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { parentPort, Worker, workerData } from "node:worker_threads";
import "../../lazy/whole";
import type { TestOutcome, TestRequest } from "../../controller-tests/results";
import { runControllerTest } from "../../controller-tests/runner/run-test";
import { finish } from "../evaluation/scenario-pool";

/** The `workerData` of these threads. */
const TASK = "kubarium: test controllers";

/** Starts on first use, and again after a failure. It is reused otherwise, since a warm JIT is much faster. */
export class TestThread {
  #worker: Worker | undefined;

  /** Rejects if the thread crashes. */
  async run(request: TestRequest, seconds: number): Promise<TestOutcome | "timeout"> {
    let signal: AbortSignal | undefined;
    try {
      if (this.#worker === undefined) {
        // The caller's Node flags, such as --input-type, may be invalid for a thread.
        this.#worker = new Worker(fileURLToPath(import.meta.url), { workerData: TASK, execArgv: [] });
        await once(this.#worker, "message");
      }
      signal = AbortSignal.timeout(Math.ceil(seconds * 1000));
      this.#worker.postMessage(request);
      // The listener below posts exactly one outcome for each request.
      const [outcome] = (await once(this.#worker, "message", { signal })) as [TestOutcome];
      return outcome;
    } catch (error) {
      await this.close();
      if (signal?.aborted === true) return "timeout";
      throw error;
    }
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = undefined;
  }
}

if (workerData === TASK) {
  parentPort?.on("message", (request: TestRequest) =>
    parentPort?.postMessage(finish(runControllerTest(request))),
  );
  parentPort?.postMessage("ready");
}
