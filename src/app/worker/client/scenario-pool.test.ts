import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { runInWorkers, runScenariosInWorkers, type ScenarioJob } from "./scenario-pool";

/** Workers that were started, and those that were terminated. */
const started: FakeWorker[] = [];
const ended: FakeWorker[] = [];

/** Responds to each scenario in a microtask. */
class FakeWorker {
  onmessage: ((event: { data: unknown }) => void) | undefined;
  constructor() {
    started.push(this);
  }
  postMessage({ id }: { id?: number }): void {
    const data =
      id === undefined ? { t: "reset", isReusable: true } : { t: "reply", id, ok: true, value: {} };
    queueMicrotask(() => this.onmessage?.({ data }));
  }
  terminate(): void {
    ended.push(this);
  }
}

beforeEach(() => {
  vi.stubGlobal("Worker", FakeWorker);
  vi.useFakeTimers();
});
afterEach(() => {
  vi.runAllTimers();
  started.length = ended.length = 0;
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const RUNS = Array.from({ length: 5 }, () => ({}) as ScenarioJob);

async function runWithWorkers(most: number): Promise<number> {
  let heard = 0;
  await runScenariosInWorkers("", RUNS, () => heard++, most).done;
  return heard;
}

it("reuses idle workers, and terminates them after a timeout", async () => {
  expect(await runWithWorkers(2)).toBe(5);
  expect(await runWithWorkers(3)).toBe(5);
  expect(started).toHaveLength(3);
  expect(ended).toHaveLength(0);
  vi.advanceTimersByTime(60_000);
  expect(ended).toHaveLength(3);
  expect(await runWithWorkers(1)).toBe(5);
  expect(started).toHaveLength(4);
});

it("terminates running workers immediately on stop", () => {
  runScenariosInWorkers("", RUNS, () => undefined, 2).stop();
  expect(ended).toEqual(started);
  expect(started).toHaveLength(2);
});

it("terminates a worker whose heartbeats stop, and runs the next request in a new one", async () => {
  vi.spyOn(FakeWorker.prototype, "postMessage").mockReturnValueOnce();
  const [onResult, onTimeout] = [vi.fn(), vi.fn()];
  const timeout = { seconds: 5, onTimeout };
  const { done } = runInWorkers([{ t: "play" }, { t: "pause" }], { maxWorkers: 1, onResult, timeout });
  for (const pause of [20_000, 4000, 4000]) {
    vi.advanceTimersByTime(pause);
    started[0]?.onmessage?.({ data: { t: "alive", at: 0 } });
  }
  expect(ended).toEqual([]);
  await vi.advanceTimersByTimeAsync(20_000);
  await done;
  expect(onTimeout.mock.calls).toEqual([[{ t: "play" }]]);
  expect(onResult.mock.calls).toEqual([[{}, { t: "pause" }]]);
  expect(ended).toEqual([started[0]]);
});
