import { describe, expect, it } from "vitest";
import { Pace, type WallClock } from "./pace";

/** A manual clock, and a kernel whose virtual second costs `cost` wall milliseconds. */
function setup(speed: number, cost = 0) {
  let wall = 1000;
  let pending: { at: number; call: () => void } | undefined;
  const clock: WallClock = {
    now: () => wall,
    after(ms, call) {
      const mine = (pending = { at: wall + ms, call });
      return () => {
        if (pending === mine) pending = undefined;
      };
    },
  };
  const kernel = {
    now: 5_000_000,
    longest: 0,
    fail: false,
    runUntil(until: number) {
      if (kernel.fail) throw new Error("boom");
      kernel.longest = Math.max(kernel.longest, until - kernel.now);
      wall += ((until - kernel.now) / 1e6) * cost;
      kernel.now = until;
    },
  };
  const crashes: unknown[] = [];
  const pace = new Pace(kernel, speed, (e) => crashes.push(e), clock);
  const pass = (ms: number): void => {
    const end = wall + ms;
    while (pending !== undefined && pending.at <= end) {
      wall = Math.max(wall, pending.at);
      const { call } = pending;
      pending = undefined;
      call();
    }
    wall = Math.max(wall, end);
  };
  return { pace, kernel, pass, crashes, idle: () => pending === undefined };
}

describe("pace", () => {
  it.each([0.01, 1, 20])("advances time at speed %d", (speed) => {
    const { pace, kernel, pass } = setup(speed);
    pace.start();
    pass(10_000);
    const passed = (kernel.now - 5_000_000) / 1e6;
    expect(passed).toBeGreaterThan(10 * speed * 0.999);
    expect(passed).toBeLessThanOrEqual(10 * speed);
  });

  it("pauses between a client's requests, and advances during them", () => {
    const { pace, kernel, pass } = setup(20);
    const passed = (ms: number): number => {
      const before = kernel.now;
      pass(ms);
      return (kernel.now - before) / 1e6;
    };
    pace.start();
    pass(1000);
    pace.awaitClient(300);
    expect(passed(100)).toBe(0);
    const endRequest = pace.beginRequest();
    expect(passed(100)).toBeGreaterThan(1.8);
    endRequest();
    expect(passed(90)).toBe(0);
    expect(passed(110)).toBeGreaterThan(1.8);
  });

  it.each([1, 20])("keeps up with wall time at speed %d despite constant client waits", (speed) => {
    const { pace, kernel, pass } = setup(speed);
    pace.start();
    for (let i = 0; i < 1000; i++) {
      pace.awaitClient(50);
      pass(10);
    }
    expect((kernel.now - 5_000_000) / 1e6).toBeGreaterThan(9.9);
  });

  it("works in small slices", () => {
    const { pace, kernel, pass } = setup(1000);
    pace.start();
    pass(1000);
    expect(kernel.longest).toBeLessThanOrEqual(1000);
  });

  it("drops lag instead of catching up when the simulation is too slow", () => {
    const { pace, kernel, pass } = setup(10, 200);
    pace.start();
    pass(10_000);
    // A virtual second costs 0.2 s: 5 a second at most, instead of 10.
    const passed = (kernel.now - 5_000_000) / 1e6;
    expect(passed).toBeGreaterThan(25);
    expect(passed).toBeLessThanOrEqual(55);
  });

  it("advances immediately on a request, and pauses after the response", () => {
    const { pace, kernel, pass } = setup(1000);
    pace.beginRequest()();
    pass(10);
    expect(kernel.now).toBe(5_000_000);
    pace.start();
    const run = kernel.runUntil;
    let endRequest = (): void => undefined;
    kernel.runUntil = (until) => {
      run(until);
      endRequest();
    };
    pass(3);
    expect(kernel.now).toBe(5_000_000);
    endRequest = pace.beginRequest();
    pass(0);
    expect(kernel.now).toBe(5_001_000);
    pass(3);
    expect(kernel.now).toBe(5_001_000);
    pass(1);
    expect(kernel.now).toBeGreaterThan(5_002_000);
  });

  it("holds time when stopped, and resumes from there", () => {
    const { pace, kernel, pass, idle } = setup(1);
    pace.start();
    pass(1000);
    pace.stop();
    expect(idle()).toBe(true);
    const at = kernel.now;
    pass(60_000);
    expect(kernel.now).toBe(at);
    pace.start();
    pass(1000);
    expect(kernel.now - at).toBeLessThanOrEqual(1_000_000);
  });

  it("stops for good when the simulation crashes", () => {
    const { pace, kernel, pass, crashes, idle } = setup(1);
    pace.start();
    kernel.fail = true;
    pass(1000);
    expect(crashes).toHaveLength(1);
    expect(idle()).toBe(true);
  });
});
