import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { ClusterEntry } from "../../class/entry";
import { useCluster } from "./cluster-store";
import { follow, lead, useLockstep } from "./lockstep";

const clock = { time: 0, playing: false };
vi.mock("./wire", () => ({ tell: async () => ({ ...clock, hash: "", speed: 0, beat: null, engine: "e" }) }));

function pass(time: number, playing = false): void {
  Object.assign(clock, { time, playing });
  useCluster.setState((state) => ({ status: "running", clock: { ...state.clock, time, playing } }));
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("publishes the time while playing, and when a paused cluster is stepped", async () => {
  const told: number[] = [];
  const stop = lead((entry: ClusterEntry) => entry.t === "stand" && told.push(entry.stand.time));
  const until = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
  pass(1);
  await until(3000);
  expect(told).toEqual([1]);
  // Three steps in one second, the last just after the others were published.
  for (const time of [2, 3, 4]) {
    pass(time);
    await until(300);
  }
  await until(3000);
  expect(told.at(-1)).toBe(4);
  expect(told.length).toBeLessThan(4);
  const before = told.length;
  pass(5, true);
  await until(3000);
  expect(told.length - before).toBeGreaterThanOrEqual(3);
  stop();
});

it("withholds a twin's history and machine names", async () => {
  const told: ClusterEntry[] = [];
  const { config } = useCluster.getState();
  const machines = [{ name: "secret", role: "worker" as const }];
  useCluster.setState({ config: { ...config, machines, twin: "0123456789abcdef" } });
  pass(1);
  const stop = lead((entry: ClusterEntry) => told.push(entry));
  await vi.advanceTimersByTimeAsync(3000);
  stop();
  expect(told.map(({ t }) => t)).toEqual(["begin", "stand"]);
  expect(JSON.stringify(told)).not.toContain("secret");
  for (const entry of told) follow(entry);
  expect(useLockstep.getState()).toMatchObject({ keptBack: true, error: null });
});
