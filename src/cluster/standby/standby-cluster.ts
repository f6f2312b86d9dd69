import { assert } from "../../shared/assert";
import type { Kernel } from "../../machine/kernel/kernel";
import type { Micros } from "../../machine/kernel/time";
import type { Cluster } from "../cluster";
import type { HistoryEntry } from "../commands";

/** An instant of a run: the entries before it, and its time. */
export interface StandbyTarget {
  readonly entries: readonly HistoryEntry[];
  readonly time: Micros;
}

/**
 * Steps are limited by event count, because simulating 100 ms of a large scale-up would block commands for too long.
 */
const EVENTS_PER_STEP = 8;

/** Runs one step toward `time`. @returns true once all events up to and including `time` have run */
function stepUntil(kernel: Kernel, time: Micros): boolean {
  for (let count = 0; count < EVENTS_PER_STEP; count++) {
    if ((kernel.nextTime() ?? Infinity) > time) {
      kernel.runUntil(time);
      return true;
    }
    kernel.step();
  }
  return false;
}

/** A cluster that replays a history in short steps. It can change its target between steps, but only runs forward. */
export class StandbyCluster {
  readonly cluster: Cluster;
  #boot: Iterator<void> | undefined;
  /** The kernel's event count just after the latest entry was applied. */
  #executedAtEntry = 0;

  /** @param cluster a cluster that has not booted yet */
  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.#boot = cluster.bootInSteps(function* (time) {
      while (!stepUntil(cluster.kernel, time)) yield;
    });
  }

  get time(): Micros {
    return this.cluster.kernel.now;
  }

  get entryCount(): number {
    return this.cluster.history.entries.length;
  }

  canReach({ entries, time }: StandbyTarget): boolean {
    const { history, kernel } = this.cluster;
    const next = entries[this.entryCount];
    if (kernel.now > (next?.at ?? time)) return false;
    // A replay that ends on an entry has not yet run the events that the entry scheduled for the same instant.
    if (!next && entries.at(-1)?.at === time && kernel.executed !== this.#executedAtEntry) return false;
    return history.entries.every(
      ({ at, command }, i) => at === entries[i]?.at && command === entries[i].command,
    );
  }

  /** Advances one step toward the target, which must be reachable. @returns true once the target is reached */
  step({ entries, time }: StandbyTarget): boolean {
    const { cluster } = this;
    if (this.#boot?.next().done === false) return false;
    this.#boot = undefined;
    const next = entries[this.entryCount];
    if (next === undefined)
      return time <= (entries.at(-1)?.at ?? cluster.openedAt) || stepUntil(cluster.kernel, time);
    if (!stepUntil(cluster.kernel, next.at)) return false;
    assert(cluster.apply(next.command).ok, () => `a command of the history failed: ${next.command.type}`);
    this.#executedAtEntry = cluster.kernel.executed;
    return false;
  }
}
