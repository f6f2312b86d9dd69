import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { acquireWorker, type WorkerLease } from "./worker-pool";

const started: FakeWorker[] = [];

class FakeWorker {
  onmessage: ((event: { data: unknown }) => void) | null = null;
  onerror: ((event: { message: string }) => void) | null = null;
  readonly received: unknown[] = [];
  isTerminated = false;
  constructor() {
    started.push(this);
  }
  postMessage = (message: unknown) => void this.received.push(message);
  terminate = () => void (this.isTerminated = true);
  post = (data: unknown) => this.onmessage?.({ data });
  confirmReset = (isReusable = true) => this.post({ t: "reset", isReusable });
}

beforeEach(() => {
  vi.stubGlobal("Worker", FakeWorker);
  vi.useFakeTimers();
});
afterEach(() => {
  vi.runAllTimers();
  started.length = 0;
});

function listen(): [WorkerLease, unknown[]] {
  const [lease, heard] = [acquireWorker(), [] as unknown[]];
  lease.onMessage = lease.onError = (message: unknown) => void heard.push(message);
  return [lease, heard];
}

it("keeps the messages of successive leases apart", () => {
  const [first, heardFirst] = listen();
  first.release();
  const [second, heardSecond] = listen();
  second.release();
  const [third, heardThird] = listen();
  const [worker] = started;
  first.postMessage({ ack: 1 });
  second.terminate();
  third.postMessage({ ack: 3 });
  for (const at of [1, 2]) {
    worker!.post({ t: "alive", at });
    worker!.confirmReset();
  }
  worker!.post({ t: "alive", at: 3 });
  vi.runAllTimers();
  expect([heardFirst, heardSecond, heardThird]).toEqual([[], [], [{ t: "alive", at: 3 }]]);
  expect(started).toMatchObject([
    { received: [{ reset: true }, { reset: true }, { ack: 3 }], isTerminated: false },
  ]);
});

const FAILURES = Object.entries({
  hangs: () => vi.advanceTimersByTime(2000),
  "reports that it has crashed": () => started[0]!.confirmReset(false),
  throws: () => started[0]!.onerror!({ message: "out of memory" }),
});

it.each(FAILURES)("discards an idle worker that %s", (_, fail) => {
  acquireWorker().release();
  fail();
  acquireWorker();
  expect(started).toMatchObject([{ isTerminated: true }, { isTerminated: false }]);
});

it.each(FAILURES)("moves a lease to a new worker if the reused one %s", (_, fail) => {
  acquireWorker().release();
  const [lease, heard] = listen();
  lease.postMessage({ ping: true });
  fail();
  started[0]!.post({ t: "alive", at: 0 });
  started[1]!.post({ t: "alive", at: 1 });
  expect(started).toMatchObject([{ isTerminated: true }, { received: [{ ping: true }] }]);
  expect(heard).toEqual([{ t: "alive", at: 1 }]);
});

it("reports a leased worker's error, and never reuses that worker", () => {
  const [lease, heard] = listen();
  started[0]!.onerror!({ message: "" });
  lease.release();
  expect([heard, started[0]!.isTerminated]).toEqual([["the worker could not start"], true]);
});

it("prefers a worker that has confirmed its reset", () => {
  for (const lease of [acquireWorker(), acquireWorker()]) lease.release();
  started[0]!.confirmReset();
  acquireWorker().postMessage({ ping: true });
  expect(started.map(({ received }) => received.length)).toEqual([2, 1]);
});

it("keeps at most three idle workers, for a minute", () => {
  for (const lease of Array.from({ length: 5 }, acquireWorker)) lease.release();
  for (const worker of started) worker.confirmReset();
  const running = () => started.filter(({ isTerminated }) => !isTerminated).length;
  vi.advanceTimersByTime(59_000);
  expect(running()).toBe(3);
  vi.advanceTimersByTime(1000);
  expect(running()).toBe(0);
});
