import { beforeAll, expect, it } from "vitest";
import { MINUTE } from "../../machine/kernel/time";
import { Cluster } from "../cluster";
import { estimateMemoryMb } from "./memory-estimate";
import { StandbyPool } from "./standby-pool";

const displayed = new Cluster({
  seed: 1,
  masters: 1,
  workers: 1,
  cloud: false,
  workload: "none",
  traffic: 0,
});
const minute = (count: number): number => displayed.openedAt + count * MINUTE;
const minutesOf = ({ clusters }: StandbyPool): number[] =>
  clusters.map(({ kernel }) => (kernel.now - minute(0)) / MINUTE).sort((a, b) => a - b);

beforeAll(() => {
  displayed.boot();
  displayed.kernel.runUntil(minute(10));
  displayed.apply({ type: "power-off", host: "worker-1" });
});

function filledPool(capacity: number): StandbyPool {
  const budgetMb = capacity * estimateMemoryMb(displayed);
  const pool = new StandbyPool({ budgetMb, clusterOptions: {}, onStep: () => undefined });
  const demand = { displayed, actions: [{ at: minute(10), done: 0 }], viewed: undefined };
  while (pool.update(demand)) pool.step();
  return pool;
}

it.each([
  [0.9, []],
  [2.5, [1, 10]],
  [20, [1, 4, 7, 9, 10]],
])("with memory for %s clusters, ends with standbys at minutes %j", (capacity, minutes) => {
  expect(minutesOf(filledPool(capacity))).toEqual(minutes);
});

it.each([
  ["the nearest earlier standby", [], [1, 10]],
  ["no standby that has passed another branch's action", [2], [4, 10]],
])("takes %s", (_title, actions, remaining) => {
  const pool = filledPool(3.5);
  const entries = actions.map((at) => ({ at: minute(at), command: { type: "add-worker" } as const }));
  const steps = pool.take(displayed.config, { entries, time: minute(5) });
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  expect(minutesOf(pool)).toEqual(remaining);
  expect(step.value?.hash()).toBe(
    Cluster.replay({ ...displayed.history, entries, checkpoints: [] }, minute(5)).hash(),
  );
});

it("returns no standby for an instant before all of them, and keeps them", () => {
  const pool = filledPool(2.5);
  const steps = pool.take(displayed.config, { entries: [], time: minute(0) });
  expect(steps.next()).toEqual({ done: true, value: undefined });
  expect(minutesOf(pool)).toEqual([1, 10]);
});
