import { describe, expect, it } from "vitest";
import { problemsOf } from "../fuzz/worker";
import { KNOWN_SEEDS } from "./seeds";
import { swarm } from "./swarm";

const ODD_SEEDS = KNOWN_SEEDS.filter((seed) => seed % 2 !== 0);

/** The final hash of each known seed's run. */
const ends = new Map<number, string>();

describe("random faults and user actions", () => {
  it.each(ODD_SEEDS)("seed %i violates no invariant and recovers", (seed) => {
    const run = swarm(seed);
    ends.set(seed, run.cluster.hash());
    expect(problemsOf(run)).toEqual([]);
  });

  it("produce the same hash regardless of earlier runs", () => {
    const first = ends.get(5) ?? swarm(5).cluster.hash();
    expect(swarm(5).cluster.hash()).toBe(first);
  });
});
