import { shortHash } from "../../cluster/history/checkpoints";
import type { Cluster } from "../../cluster/cluster";
import type { ClusterConfig, HistoryEntry } from "../../cluster/commands";
import { ENGINE } from "../../cluster/history/engine";
import type { Micros } from "../../machine/kernel/time";

/** A sample of a run: the history's changes since the previous sample, and the run's hash. */
export interface RunUpdate {
  /** The number of history entries that are kept. Later ones were undone. */
  readonly kept: number;
  readonly entries: readonly HistoryEntry[];
  readonly time: Micros;
  readonly hash: string;
}

/** Records a cluster's run as a sequence of updates for replay elsewhere. */
export class RecordedRun {
  readonly name: string;
  readonly engine = ENGINE;
  readonly config: ClusterConfig;
  readonly updates: RunUpdate[] = [];
  #known: readonly HistoryEntry[] = [];

  constructor(name: string, config: ClusterConfig) {
    this.name = name;
    this.config = config;
  }

  look({ kernel, history: { entries } }: Cluster): void {
    // Runs are compared at whole instants.
    kernel.runUntil(kernel.now);
    const parting = entries.findIndex(({ command }, i) => command !== this.#known[i]?.command);
    const kept = parting < 0 ? entries.length : parting;
    this.updates.push({ kept, entries: entries.slice(kept), time: kernel.now, hash: shortHash(kernel) });
    // Copy the list, because the cluster keeps appending to it.
    this.#known = [...entries];
  }
}
