import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { ClusterEntry } from "../../../class/entry";
import { useCluster } from "../../core/scene/cluster-store";
import { followEntry, startLeading, useLockstep } from "./lockstep";

const clock = { time: 0, playing: false };
vi.mock("../../core/session/worker-connection", () => ({
  sendToWorker: async () => ({ ...clock, hash: "", speed: 0, beat: null, engine: "e" }),
}));

function pass(time: number, playing = false): void {
  Object.assign(clock, { time, playing });
  useCluster.setState((state) => ({ status: "running", clock: { ...state.clock, time, playing } }));
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("publishes the time while playing, and when a paused cluster is stepped", async () => {
  const published: number[] = [];
  const stop = startLeading((entry: ClusterEntry) => entry.t === "stand" && published.push(entry.stand.time));
  const until = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
  pass(1);
  await until(3000);
  expect(published).toEqual([1]);
  // Three steps in one second, the last just after the others were published.
  for (const time of [2, 3, 4]) {
    pass(time);
    await until(300);
  }
  await until(3000);
  expect(published.at(-1)).toBe(4);
  expect(published.length).toBeLessThan(4);
  const before = published.length;
  pass(5, true);
  await until(3000);
  expect(published.length - before).toBeGreaterThanOrEqual(3);
  stop();
});

it("withholds a twin's history and machine names", async () => {
  const published: ClusterEntry[] = [];
  const { config } = useCluster.getState();
  const machines = [{ name: "secret", role: "worker" as const }];
  useCluster.setState({ config: { ...config, machines, twin: "0123456789abcdef" } });
  pass(1);
  const stop = startLeading((entry: ClusterEntry) => published.push(entry));
  await vi.advanceTimersByTimeAsync(3000);
  stop();
  expect(published.map(({ t }) => t)).toEqual(["begin", "stand"]);
  expect(JSON.stringify(published)).not.toContain("secret");
  for (const entry of published) followEntry(entry);
  expect(useLockstep.getState()).toMatchObject({ keptBack: true, error: null });
});
