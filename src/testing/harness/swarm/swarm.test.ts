import { describe, expect, it } from "vitest";
import type { Command } from "../../../cluster/commands";
import { FAULT_NAMES } from "../../../shared/contracts/faults";
import { problemsOf } from "../fuzz/worker";
import { itSampled } from "../soak";
import { ACTION_TYPES } from "./actions";
import { SAMPLE_SEEDS, SOAK_SEEDS } from "./seeds";
import { swarm } from "./swarm";

interface Outcome {
  readonly hash: string;
  readonly controlPlane: string | undefined;
  readonly problems: ReturnType<typeof problemsOf>;
  readonly commands: readonly Command[];
}

const outcomes = new Map<number, Outcome>();

/** Runs a seed, unless an earlier test in this file has. */
function outcomeOf(seed: number): Outcome {
  let outcome = outcomes.get(seed);
  if (outcome === undefined) {
    const run = swarm(seed);
    const commands = run.actions.map(({ command }) => command);
    outcome = {
      hash: run.cluster.hash(),
      problems: problemsOf(run),
      commands,
      controlPlane: run.cluster.config.controlPlane,
    };
    outcomes.set(seed, outcome);
  }
  return outcome;
}

describe("random faults and user actions", () => {
  itSampled(SAMPLE_SEEDS, SOAK_SEEDS)("seed %i violates no invariant and recovers", (seed) => {
    expect(outcomeOf(seed).problems).toEqual([]);
  });

  it("include every fault and all but the rarest commands in the sample that CI runs", () => {
    const commands = SAMPLE_SEEDS.flatMap((seed) => outcomeOf(seed).commands);
    const faults = new Set(
      commands.flatMap((command) => (command.type === "fault" && command.on ? command.fault : [])),
    );
    expect(FAULT_NAMES.filter((name) => !faults.has(name))).toEqual([]);

    const drawn = new Set<string>(commands.map(({ type }) => type));
    const others = ["add-master", "remove-master", "start-component", "stop-component", "trace-request"];
    // These need an open stream, and are rarely drawn. The worker's tests send them.
    const rare = ["http-input", "http-cancel"];
    expect([...ACTION_TYPES, ...others].filter((type) => !drawn.has(type))).toEqual(rare);
  });

  it("run on every kind of control plane in that sample", () => {
    const modes = SAMPLE_SEEDS.map((seed) => outcomeOf(seed).controlPlane);
    expect(new Set(modes)).toEqual(new Set([undefined, "managed", "shared"]));
  });

  it("produce the same hash regardless of earlier runs", () => {
    const { hash } = outcomeOf(5);
    expect(swarm(5).cluster.hash()).toBe(hash);
  });
});
