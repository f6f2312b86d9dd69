import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { ClockView } from "../../worker/protocol/protocol";
import { useCluster } from "../store/cluster-store";
import { afterStory } from "./after-story";

const callback = vi.fn();

const clock = (given: Partial<ClockView>): void =>
  useCluster.setState((state) => ({ clock: { ...state.clock, ...given } }));

beforeEach(() => {
  vi.useFakeTimers();
  callback.mockClear();
  clock({ playing: true, pace: { mode: "director" }, speed: 0 });
});
afterEach(() => void vi.useRealTimers());

it("fires once, shortly after the last caption", () => {
  afterStory(callback);
  vi.advanceTimersByTime(9000);
  clock({ speed: 1 });
  vi.advanceTimersByTime(400);
  clock({ speed: 0 });
  vi.advanceTimersByTime(9000);
  clock({ speed: 8 });
  vi.advanceTimersByTime(2000);
  expect(callback).not.toHaveBeenCalled();
  clock({ speed: 1 });
  vi.advanceTimersByTime(1000);
  expect(callback).toHaveBeenCalledOnce();
  vi.advanceTimersByTime(60_000);
  expect(callback).toHaveBeenCalledOnce();
});

it("waits at most 30 seconds, and does not wait for captions at a manual speed", () => {
  afterStory(callback);
  vi.advanceTimersByTime(30_000);
  expect(callback).toHaveBeenCalledOnce();
  clock({ pace: { mode: "speed", speed: 5 }, speed: 5 });
  afterStory(callback);
  vi.advanceTimersByTime(1000);
  expect(callback).toHaveBeenCalledTimes(2);
});

it("can be cancelled", () => {
  afterStory(callback)();
  vi.advanceTimersByTime(60_000);
  expect(callback).not.toHaveBeenCalled();
});
