import { describe, expect, it } from "vitest";
import { problemsOf } from "../fuzz/worker";
import { KNOWN_SEEDS } from "./seeds";
import { swarm } from "./swarm";

const ODD_SEEDS = KNOWN_SEEDS.filter((seed) => seed % 2 !== 0);

/** Where a run of the known seeds has ended. */
const ends = new Map<number, string>();

describe("random faults and wishes", () => {
  it.each(ODD_SEEDS)("seed %i keeps every promise and gets well", (seed) => {
    const run = swarm(seed);
    ends.set(seed, run.cluster.hash());
    expect(problemsOf(run)).toEqual([]);
  });

  it("are the same to the byte each time, alone or after others", () => {
    const first = ends.get(5) ?? swarm(5).cluster.hash();
    expect(swarm(5).cluster.hash()).toBe(first);
  });
});
