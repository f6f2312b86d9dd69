import { Cluster, type ClusterOptions } from "../../sim/cluster/cluster";
import { ENGINE, HISTORY_VERSION } from "../../sim/cluster/history/engine";
import { updateArchive } from "../../scene/inspection/archive";
import type { ClusterConfig } from "../protocol/protocol";
import { commonEntryCount, type BranchState } from "./branches";

/** Above this size a standby replay costs too much memory. */
const MAX_PODS_FOR_STANDBY = 300;

/**
 * A second cluster kept just before the last action, the most common rewind target. It replays the history in idle
 * time, and advances with each new action.
 */
export class StandbyCluster {
  readonly #clock: () => number;
  readonly #options: ClusterOptions;
  #cluster: Cluster | undefined;
  #target: BranchState | undefined;
  /** The incremental replay to the target. */
  #replay: Generator<Cluster, unknown, undefined> | undefined;

  /** `clock` gives wall time in milliseconds. */
  constructor(clock: () => number, options: ClusterOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /** True until the target is reached. */
  get busy(): boolean {
    return this.#replay !== undefined;
  }

  setTarget(of: Cluster, target: BranchState): void {
    if (of.recorded.pods.size > MAX_PODS_FOR_STANDBY) {
      this.discard();
      return;
    }
    this.#target = target;
    this.#replay = this.#replayTo(of.config, target);
  }

  /** Replays for `ms` of wall time. */
  work(ms: number): void {
    const deadline = this.#clock() + ms;
    while (this.#replay !== undefined && this.#clock() < deadline) this.#step();
  }

  /** Advances the cluster to an instant and hands over ownership; undefined if it cannot get there. */
  take(config: ClusterConfig, { entries, time }: BranchState): Cluster | undefined {
    if (this.#cluster === undefined || !this.#canReach(config, { entries, time })) return undefined;
    this.#target = { entries, time };
    this.#replay = this.#replayTo(config, this.#target);
    while (this.#replay !== undefined) this.#step();
    const cluster = this.#cluster;
    this.discard();
    return cluster;
  }

  discard(): void {
    this.#cluster = undefined;
    this.#target = undefined;
    this.#replay = undefined;
  }

  #step(): void {
    const { done, value } = this.#replay?.next() ?? { done: true };
    if (done === true) this.#replay = undefined;
    else {
      this.#cluster = value as Cluster;
      updateArchive(this.#cluster);
    }
  }

  #replayTo(config: ClusterConfig, target: BranchState): Generator<Cluster, unknown, undefined> {
    const known = this.#cluster;
    if (known === undefined || !this.#canReach(config, target)) {
      this.#cluster = undefined;
      const { entries, engine = ENGINE, time } = target;
      return Cluster.replayInSteps(
        { version: HISTORY_VERSION, config, engine, entries, checkpoints: [] },
        time,
        this.#options,
      );
    }
    const { engine, entries: applied } = known.history;
    return known.replayEntries({ engine, entries: target.entries.slice(applied.length) }, target.time);
  }

  /** True if the instant is reachable by running forwards. A cluster that is still booting must restart. */
  #canReach(config: ClusterConfig, { entries, time }: BranchState): boolean {
    const known = this.#cluster;
    if (known === undefined || known.openedAt === 0 || known.config !== config) return false;
    const { length } = known.history.entries;
    return known.kernel.now <= time && commonEntryCount(known.history.entries, entries) === length;
  }
}
