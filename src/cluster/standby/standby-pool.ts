import { MINUTE, SECOND, type Micros } from "../../machine/kernel/time";
import { Cluster, type ClusterOptions } from "../cluster";
import { estimateMemoryMb } from "./memory-estimate";
import { StandbyCluster, type StandbyTarget } from "./standby-cluster";

/** The number of consecutive undos for which a standby is kept. */
const UNDO_DEPTH = 3;
/**
 * Positions of the other standbys, as fractions of the run's length. These positions only move forward as the run
 * grows, so no standby has to restart. If memory is low, the earliest standbys are kept, because they can reach any
 * later time.
 */
const SHARES = [0.1, 0.4, 0.7, 0.9];
/** A standby is not advanced while its distance from its ideal position is below this fraction of the run. */
const TOLERANCE = 0.05;
/** Runs shorter than this replay quickly enough without standbys at the `SHARES` positions. */
const MIN_RUN_FOR_SHARES = 8 * MINUTE;
const PLAN_INTERVAL = 30 * SECOND;

export interface StandbyOptions {
  /** The total memory budget of all standbys, as estimated by `estimateMemoryMb`. */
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
  /** The past time that is selected on the timeline, if any. */
  readonly viewed: { readonly time: Micros; readonly done: number } | undefined;
}

interface Job {
  readonly target: StandbyTarget;
  /** The assigned standby. A new one is created on the first step if no existing standby can reach the target. */
  standby: StandbyCluster | undefined;
}

function nearest(standbys: Iterable<StandbyCluster>, target: StandbyTarget): StandbyCluster | undefined {
  return [...standbys]
    .sort((a, b) => b.time - a.time || b.entryCount - a.entryCount)
    .find((standby) => standby.canReach(target));
}

/** Keeps replays of the displayed cluster paused at earlier times, so that a rewind can resume from one of them. */
export class StandbyPool {
  readonly #options: StandbyOptions;
  readonly #standbys = new Set<StandbyCluster>();
  /** Replays that have not reached their target, most urgent first. */
  #jobs: Job[] = [];
  #demand: StandbyDemand | undefined;
  #nextPlanAt: Micros = 0;
  /** The peak memory estimate on this branch. The cluster may have been larger earlier than it is now. */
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

    // Assign standbys to the later `SHARES` targets first, so that a new standby gets the shortest replay.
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
