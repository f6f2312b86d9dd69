import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createWatchdog, type Watchdog } from "./watchdog";

let dog: Watchdog;
let pings: number;
/** Reported values of `silent`, in order. */
let reports: boolean[];

beforeEach(() => {
  vi.useFakeTimers();
  pings = 0;
  reports = [];
  dog = createWatchdog(
    () => {
      pings++;
      dog.sent();
    },
    (silent) => reports.push(silent),
  );
});
afterEach(() => vi.useRealTimers());

const pass = (seconds: number): void => void vi.advanceTimersByTime(seconds * 1000);

describe("the watchdog", () => {
  it("pings, reports silence, and reports recovery on the next message", () => {
    dog.heard("rest");
    dog.sent();
    pass(2);
    expect([pings, reports]).toEqual([1, []]);
    pass(7);
    expect(reports).toEqual([]);
    pass(1);
    expect([pings, reports]).toEqual([1, [true]]);
    expect(vi.getTimerCount()).toBe(0);
    dog.heard("rest");
    expect(reports).toEqual([true, false]);
    dog.sent();
    pass(10);
    expect(reports).toEqual([true, false, true]);
  });

  it("tolerates long work that sends heartbeats", () => {
    dog.heard("rest");
    dog.sent();
    for (let i = 0; i < 100; i++) {
      pass(5);
      dog.heard("rest");
      dog.sent();
    }
    expect(reports).toEqual([]);
  });

  it("never pings a responsive worker, and stops its timer when idle", () => {
    dog.heard("rest");
    for (let i = 0; i < 600; i++) {
      dog.sent();
      pass(1 / 60);
      dog.heard("rest");
    }
    expect(pings).toBe(0);
    pass(1);
    expect(vi.getTimerCount()).toBe(0);
  });

  it("detects silence after a message even if nothing was sent", () => {
    dog.heard("more");
    pass(2);
    expect([pings, reports]).toEqual([1, []]);
    pass(8);
    expect(reports).toEqual([true]);
    dog.heard("more");
    pass(2);
    dog.heard("rest");
    pass(60);
    expect([pings, reports, vi.getTimerCount()]).toEqual([2, [true, false], 0]);
  });

  it("pings once after a message that needs no response", () => {
    dog.heard("rest");
    dog.sent();
    pass(2);
    dog.heard("rest");
    pass(60);
    expect([pings, reports, vi.getTimerCount()]).toEqual([1, [], 0]);
  });

  it("waits indefinitely for the worker to load", () => {
    dog.sent();
    pass(600);
    expect([pings, reports]).toEqual([0, []]);
    dog.heard("rest");
    dog.sent();
    pass(10);
    expect(reports).toEqual([true]);
  });

  it("ignores time during which the page was suspended", () => {
    dog.heard("rest");
    dog.sent();
    pass(5);
    // The clock jumps, and overdue timers fire once.
    vi.setSystemTime(Date.now() + 3_600_000);
    pass(1);
    expect(reports).toEqual([]);
    dog.heard("rest");
    pass(60);
    expect(reports).toEqual([]);
  });

  it("counts only while the page is visible, restarting each time", () => {
    dog.heard("rest");
    dog.looked(false);
    dog.sent();
    expect(vi.getTimerCount()).toBe(0);
    pass(600);
    dog.looked(true);
    pass(9);
    expect(reports).toEqual([]);
    dog.looked(false);
    dog.looked(true);
    pass(9);
    expect(reports).toEqual([]);
    pass(1);
    expect(reports).toEqual([true]);
  });

  it("does nothing after it is stopped", () => {
    dog.heard("rest");
    dog.sent();
    dog.stop();
    pass(600);
    expect([pings, reports]).toEqual([0, []]);
  });
});
