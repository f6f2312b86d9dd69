import { Cluster, type ClusterOptions } from "../../sim/cluster/cluster";
import { ENGINE, HISTORY_VERSION } from "../../sim/cluster/engine";
import { updateArchive } from "../../scene/archive";
import type { ClusterConfig } from "../protocol/protocol";
import { shared, type Reach } from "./branches";

/** Above this size a standby replay costs too much memory. */
const MOST_PODS = 300;

/**
 * A second cluster kept just before the last action, the most common rewind target. It replays the history in idle
 * time, and advances with each new action.
 */
export class Spare {
  readonly #clock: () => number;
  readonly #options: ClusterOptions;
  #cluster: Cluster | undefined;
  #aim: Reach | undefined;
  /** The incremental replay to the target. */
  #way: Generator<Cluster, unknown, undefined> | undefined;

  /** `clock` gives wall time in milliseconds. */
  constructor(clock: () => number, options: ClusterOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /** True until the target is reached. */
  get busy(): boolean {
    return this.#way !== undefined;
  }

  aim(of: Cluster, aim: Reach): void {
    if (of.recorded.pods.size > MOST_PODS) {
      this.forget();
      return;
    }
    this.#aim = aim;
    this.#way = this.#wayTo(of.config, aim);
  }

  /** Replays for `ms` of wall time. */
  work(ms: number): void {
    const deadline = this.#clock() + ms;
    while (this.#way !== undefined && this.#clock() < deadline) this.#step();
  }

  /** Advances the cluster to an instant and hands over ownership; undefined if it cannot get there. */
  take(config: ClusterConfig, { entries, time }: Reach): Cluster | undefined {
    if (this.#cluster === undefined || !this.#canReach(config, { entries, time })) return undefined;
    this.#aim = { entries, time };
    this.#way = this.#wayTo(config, this.#aim);
    while (this.#way !== undefined) this.#step();
    const cluster = this.#cluster;
    this.forget();
    return cluster;
  }

  forget(): void {
    this.#cluster = undefined;
    this.#aim = undefined;
    this.#way = undefined;
  }

  #step(): void {
    const { done, value } = this.#way?.next() ?? { done: true };
    if (done === true) this.#way = undefined;
    else {
      this.#cluster = value as Cluster;
      updateArchive(this.#cluster);
    }
  }

  #wayTo(config: ClusterConfig, aim: Reach): Generator<Cluster, unknown, undefined> {
    const known = this.#cluster;
    if (known === undefined || !this.#canReach(config, aim)) {
      this.#cluster = undefined;
      const { entries, engine = ENGINE, time } = aim;
      return Cluster.replayInSteps(
        { version: HISTORY_VERSION, config, engine, entries, checkpoints: [] },
        time,
        this.#options,
      );
    }
    const { engine, entries: lived } = known.history;
    return known.replayEntries({ engine, entries: aim.entries.slice(lived.length) }, aim.time);
  }

  /** True if the instant is reachable by running forwards. A cluster that is still booting must restart. */
  #canReach(config: ClusterConfig, { entries, time }: Reach): boolean {
    const known = this.#cluster;
    if (known === undefined || known.openedAt === 0 || known.config !== config) return false;
    const { length } = known.history.entries;
    return known.kernel.now <= time && shared(known.history.entries, entries) === length;
  }
}
