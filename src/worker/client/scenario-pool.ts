/** Runs scenarios in a pool of workers, so the stage's cluster is not blocked. */
import type {
  ScenarioResult,
  FromWorker,
  PageRequest,
  ScenarioProgress,
  ToWorker,
} from "../protocol/protocol";
import { respondWithConsent, type SandboxHandler } from "./sandbox-handler";
import { startWorker } from "./start-worker";

/** A scenario request without the session text. */
export type ScenarioJob = Omit<Extract<PageRequest, { t: "future" }>, "t" | "text">;

export interface ScenarioBatch {
  /** Settles when all scenarios have finished or the batch is stopped. */
  readonly done: Promise<void>;
  readonly stop: () => void;
}

/** Idle workers are kept for reuse, since their code is already JIT-compiled. */
const IDLE_TIMEOUT_MS = 60_000;
const idleWorkers: Worker[] = [];
let idleTimer: ReturnType<typeof setTimeout> | undefined;

function release(worker: Worker): void {
  idleWorkers.push(worker);
  clearTimeout(idleTimer);
  idleTimer = setTimeout(() => {
    for (const idle of idleWorkers.splice(0)) idle.terminate();
  }, IDLE_TIMEOUT_MS);
}

/**
 * @param text the serialized session that the scenarios start from
 * @param onResult called as each scenario finishes, in any order
 * @param onProgress called periodically with a scenario's id and progress
 */
export function runScenariosInWorkers(
  text: string,
  jobs: readonly ScenarioJob[],
  onResult: (result: ScenarioResult) => void,
  maxWorkers: number,
  onProgress?: (id: string, progress: ScenarioProgress) => void,
  sandbox?: SandboxHandler,
): ScenarioBatch {
  const queue = [...jobs];
  const workers = new Set<Worker>();
  const stop = (): void => {
    queue.length = 0;
    for (const worker of workers) worker.terminate();
    workers.clear();
    end();
  };
  let end = (): void => undefined;
  const done = new Promise<void>((resolve, reject) => {
    end = resolve;
    const next = (worker: Worker): void => {
      const job = queue.shift();
      if (job !== undefined) {
        const needsConsent = sandbox?.needsConsent() ?? false;
        worker.postMessage({
          id: 1,
          needsConsent,
          request: { t: "future", text, ...job },
        } satisfies ToWorker);
        return;
      }
      workers.delete(worker);
      release(worker);
      if (workers.size === 0) resolve();
    };
    const fail = (error: string): void => {
      reject(new Error(error));
      stop();
    };
    if (queue.length === 0) resolve();
    for (let i = 0; i < Math.min(maxWorkers, jobs.length); i++) {
      const worker = idleWorkers.pop() ?? startWorker("future");
      workers.add(worker);
      worker.onerror = ({ message }) => fail(message || "the worker could not start");
      worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
        // Ignore messages that arrive after a stop.
        if (!workers.has(worker)) return;
        if (data.t === "progress") onProgress?.(data.id, data.progress);
        if (data.t === "consent-request" && sandbox) respondWithConsent(worker, data.source, sandbox);
        if (data.t === "fatal" || (data.t === "reply" && !data.ok)) fail(data.error);
        if (data.t !== "reply" || !data.ok) return;
        // The response to a scenario request has this type.
        onResult(data.value as ScenarioResult);
        next(worker);
      };
      next(worker);
    }
  });
  return { done, stop };
}
