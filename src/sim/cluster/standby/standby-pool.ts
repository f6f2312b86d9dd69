import { MINUTE, SECOND, type Micros } from "../../kernel/time";
import { Cluster, type ClusterOptions } from "../cluster";
import { estimateMemoryMb } from "./memory-estimate";
import { StandbyCluster, type StandbyTarget } from "./standby-cluster";

/** Number of Undos in a row that each find a standby. */
const UNDO_DEPTH = 3;
/**
 * Positions of the other standbys, as shares of the run. A fixed share only moves forward as the run grows, so no
 * standby must start over. If memory is short, the earliest stay, since they serve every later instant.
 */
const SHARES = [0.1, 0.4, 0.7, 0.9];
/** A standby within this share of such a position stays where it is. */
const TOLERANCE = 0.05;
/** Shorter runs replay quickly enough without them. */
const MIN_RUN_FOR_SHARES = 8 * MINUTE;
const PLAN_INTERVAL = 30 * SECOND;

export interface StandbyOptions {
  /** The limit for all standbys together, in terms of `estimateMemoryMb`. */
  readonly budgetMb: number;
  readonly clusterOptions: ClusterOptions;
  /** Called after each step, for read models that must follow the replay. */
  readonly onStep: (cluster: Cluster) => void;
}

/** The state that decides where standbys are needed. Its members are compared by identity. */
export interface StandbyDemand {
  readonly displayed: Cluster;
  /** The time and history index of each action that can be undone, oldest first. */
  readonly actions: readonly { readonly at: Micros; readonly done: number }[];
  /** The past instant on which the timeline rests. */
  readonly viewed: { readonly time: Micros; readonly done: number } | undefined;
}

interface Job {
  readonly target: StandbyTarget;
  /** Created on the first step, if no existing one can reach the target. */
  standby: StandbyCluster | undefined;
}

function nearest(standbys: Iterable<StandbyCluster>, target: StandbyTarget): StandbyCluster | undefined {
  return [...standbys]
    .sort((a, b) => b.time - a.time || b.entryCount - a.entryCount)
    .find((standby) => standby.canReach(target));
}

/** Keeps clusters at past instants of the displayed one, so that a rewind replays only the rest. */
export class StandbyPool {
  readonly #options: StandbyOptions;
  readonly #standbys = new Set<StandbyCluster>();
  /** Replays that have not reached their target, most urgent first. */
  #jobs: Job[] = [];
  #demand: StandbyDemand | undefined;
  #nextPlanAt: Micros = 0;
  /** The largest estimate on this branch, whose past may have been larger than its present. */
  #peakMb = 0;

  constructor(options: StandbyOptions) {
    this.#options = options;
  }

  get clusters(): readonly Cluster[] {
    return [...this.#standbys].map(({ cluster }) => cluster);
  }

  /** Assigns new targets if needed. @returns whether `step` has work */
  update(demand: StandbyDemand): boolean {
    const { displayed, actions, viewed } = demand;
    const previous = this.#demand;
    const previousCapacity = this.#capacity;
    if (displayed.config !== previous?.displayed.config) this.#standbys.clear();
    const isSameCluster = displayed === previous?.displayed;
    this.#peakMb = isSameCluster
      ? Math.max(this.#peakMb, ...[displayed, ...this.clusters].map(estimateMemoryMb))
      : estimateMemoryMb(displayed);
    this.#demand = demand;
    const isSame = isSameCluster && actions === previous.actions && viewed === previous.viewed;
    if (!isSame || this.#capacity !== previousCapacity || displayed.kernel.now >= this.#nextPlanAt)
      this.#plan(demand);
    return this.#jobs.length > 0;
  }

  /** Takes one short step of the most urgent replay. @returns whether work remains */
  step(): boolean {
    const [job] = this.#jobs;
    if (job === undefined || this.#demand === undefined) return false;
    const { clusterOptions, onStep } = this.#options;
    if (job.standby === undefined) {
      job.standby = new StandbyCluster(new Cluster(this.#demand.displayed.config, clusterOptions));
      this.#standbys.add(job.standby);
    } else if (job.standby.step(job.target)) this.#jobs.shift();
    onStep(job.standby.cluster);
    return this.#jobs.length > 0;
  }

  /**
   * Advances the nearest earlier standby to an instant, and removes it from the pool. If the caller stops early,
   * the standby stays in the pool.
   * @returns undefined if no standby can reach the instant
   */
  *take(
    config: Cluster["config"],
    { entries, time }: StandbyTarget,
  ): Generator<Cluster, Cluster | undefined> {
    const target = { entries: entries.filter(({ at }) => at <= time), time };
    const standby = nearest(this.#standbys, target);
    if (standby?.cluster.config !== config) return undefined;
    this.#jobs = [];
    this.#nextPlanAt = 0;
    while (!standby.step(target)) {
      this.#options.onStep(standby.cluster);
      yield standby.cluster;
    }
    this.#standbys.delete(standby);
    return standby.cluster;
  }

  get #capacity(): number {
    return Math.floor(this.#options.budgetMb / this.#peakMb);
  }

  #plan({ displayed, actions, viewed }: StandbyDemand): void {
    const { entries } = displayed.history;
    const targetAt = (time: Micros, done = entries.length): StandbyTarget => ({
      entries: entries.slice(0, done).filter(({ at }) => at <= time),
      time,
    });
    const view = viewed && targetAt(viewed.time, viewed.done);
    const undos = actions
      .slice(-UNDO_DEPTH)
      .map(({ at, done }) => targetAt(at, done))
      .reverse();
    const spaced = this.#spacedTimes(displayed, undos).map((time) => targetAt(time));
    const urgent = [undos[0], view, ...undos.slice(1)].filter((target) => target !== undefined);
    const jobs = [...urgent, ...spaced]
      .slice(0, this.#capacity)
      .map((target): Job => ({ target, standby: undefined }));

    // Among the spaced targets, later ones choose first, so that a new standby gets the shortest replay.
    const unassigned = new Set(this.#standbys);
    for (const job of [...jobs.slice(0, urgent.length), ...jobs.slice(urgent.length).reverse()]) {
      job.standby = nearest(unassigned, job.target);
      if (job.standby) unassigned.delete(job.standby);
    }
    this.#jobs = jobs.sort((a, b) => Number(b.target === view) - Number(a.target === view));
    for (const standby of unassigned) this.#standbys.delete(standby);
    this.#nextPlanAt = displayed.kernel.now + PLAN_INTERVAL;
  }

  /** The times for `SHARES`, except those that the standby of an Undo already covers. */
  #spacedTimes({ kernel, openedAt }: Cluster, undos: readonly StandbyTarget[]): Micros[] {
    const length = kernel.now - openedAt;
    if (length < MIN_RUN_FOR_SHARES) return [];
    return SHARES.flatMap((share) => {
      const ideal = openedAt + Math.round(share * length);
      const isClose = ({ time }: { readonly time: Micros }): boolean =>
        Math.abs(time - ideal) <= TOLERANCE * length;
      return undos.some(isClose) ? [] : [[...this.#standbys].find(isClose)?.time ?? ideal];
    });
  }
}
