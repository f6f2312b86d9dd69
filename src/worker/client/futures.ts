/** Runs scenarios in a pool of workers, so the stage's cluster is not blocked. */
import type {
  ScenarioResult,
  FromWorker,
  PageRequest,
  ScenarioProgress,
  ToWorker,
} from "../protocol/protocol";
import { startWorker } from "./start-worker";

/** A scenario request without the session text. */
export type Life = Omit<Extract<PageRequest, { t: "future" }>, "t" | "text">;

export interface Living {
  /** Settles when all scenarios have finished or the batch is stopped. */
  readonly done: Promise<void>;
  readonly stop: () => void;
}

/** Idle workers are kept for reuse, since their code is already JIT-compiled. */
const REST = 60_000;
const resting: Worker[] = [];
let ending: ReturnType<typeof setTimeout> | undefined;

function rest(worker: Worker): void {
  resting.push(worker);
  clearTimeout(ending);
  ending = setTimeout(() => {
    for (const idle of resting.splice(0)) idle.terminate();
  }, REST);
}

/**
 * @param text the serialized session that the scenarios start from
 * @param onResult called as each scenario finishes, in any order
 * @param onProgress called periodically with a scenario's id and progress
 */
export function liveFutures(
  text: string,
  lives: readonly Life[],
  hear: (future: ScenarioResult) => void,
  most: number,
  onProgress?: (id: string, progress: ScenarioProgress) => void,
): Living {
  const left = [...lives];
  const workers = new Set<Worker>();
  const stop = (): void => {
    left.length = 0;
    for (const worker of workers) worker.terminate();
    workers.clear();
    end();
  };
  let end = (): void => undefined;
  const done = new Promise<void>((resolve, reject) => {
    end = resolve;
    const next = (worker: Worker): void => {
      const life = left.shift();
      if (life !== undefined) {
        worker.postMessage({ id: 1, request: { t: "future", text, ...life } } satisfies ToWorker);
        return;
      }
      workers.delete(worker);
      rest(worker);
      if (workers.size === 0) resolve();
    };
    const fail = (error: string): void => {
      reject(new Error(error));
      stop();
    };
    if (left.length === 0) resolve();
    for (let i = 0; i < Math.min(most, lives.length); i++) {
      const worker = resting.pop() ?? startWorker("future");
      workers.add(worker);
      worker.onerror = ({ message }) => fail(message || "the worker could not start");
      worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
        // Ignore messages that arrive after a stop.
        if (!workers.has(worker)) return;
        if (data.t === "progress") onProgress?.(data.id, data.progress);
        if (data.t === "fatal" || (data.t === "reply" && !data.ok)) fail(data.error);
        if (data.t !== "reply" || !data.ok) return;
        // The response to a scenario request has this type.
        hear(data.value as ScenarioResult);
        next(worker);
      };
      next(worker);
    }
  });
  return { done, stop };
}
