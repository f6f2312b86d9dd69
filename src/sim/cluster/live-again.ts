/** Replays a history, in the build that recorded it or in another. */
import { assert } from "../../shared/assert";
import { MS, SECOND, type Micros } from "../kernel/time";
import { shortHash } from "./checkpoints";
import type { Cluster } from "./cluster";
import type { Checkpoint, Command, History } from "./commands";
import { ENGINE } from "./engine";
import { withMeantNames } from "./meant-names";
import { StandIns } from "./stand-ins";

/** Virtual time between yields. */
const STRETCH = 100 * MS;
/** How long a diverged run retries a rejected command, e.g. while the previous command line is still running. */
const PATIENCE = 5 * SECOND;

/** A run's commands, the build that recorded them and, if known, its checkpoints. */
export type Course = Pick<History, "engine" | "entries"> & Partial<Pick<History, "checkpoints">>;

/**
 * Applies a history's commands to a booted cluster, up to the last one or `until`. Calls `onDiverge` with the time
 * of each detected divergence from the recording.
 *
 * In an identical run, a rejected command is a bug. In any other, missing pods are replaced by substitutes, or the
 * command is skipped.
 */
export function* liveAgain(
  cluster: Cluster,
  { engine, entries, checkpoints = [] }: Course,
  until: Micros | undefined,
  differs: (at: Micros) => void,
): Generator<void, void, undefined> {
  const { kernel } = cluster;
  const signposts = new Signposts(checkpoints, engine, differs);
  const standIns = new StandIns(cluster);
  signposts.compare(cluster);
  for (const [i, { at, command }] of entries.entries()) {
    if (until !== undefined && at > until) break;
    yield* pass(cluster, at);
    signposts.compare(cluster);
    if (engine === ENGINE && cluster.differsFrom === undefined) {
      const outcome = cluster.apply(command);
      assert(outcome.ok, () => `a command of the history failed: ${JSON.stringify(command)}`);
    } else {
      const limit = Math.min(kernel.now + PATIENCE, entries[i + 1]?.at ?? Infinity, until ?? Infinity);
      if (!(yield* attempt(cluster, command, standIns, limit))) differs(at);
    }
    yield;
  }
  if (until !== undefined) yield* pass(cluster, until);
}

/** Retries a command until `limit`. Returns true only if it succeeded at once and unchanged. */
function* attempt(
  cluster: Cluster,
  command: Command,
  standIns: StandIns,
  limit: Micros,
): Generator<void, boolean, undefined> {
  for (let first = true; ; first = false) {
    const meant = withMeantNames(command, standIns);
    if (cluster.apply(meant).ok) return first && meant === command;
    if (cluster.kernel.now >= limit) return false;
    yield* pass(cluster, Math.min(limit, cluster.kernel.now + STRETCH));
  }
}

/** Runs until a time, unless that time has passed. */
function* pass({ kernel }: Cluster, until: Micros): Generator<void, void, undefined> {
  while (kernel.now < until) {
    kernel.runUntil(Math.min(until, kernel.now + STRETCH));
    yield;
  }
}

/** Compares recorded checkpoints with the current run. */
class Signposts {
  readonly #points: readonly Checkpoint[];
  readonly #engine: string;
  readonly #differs: (at: Micros) => void;
  #next = 0;

  constructor(points: readonly Checkpoint[], engine: string, differs: (at: Micros) => void) {
    this.#points = points;
    this.#engine = engine;
    this.#differs = differs;
  }

  /**
   * Checks all checkpoints up to now. Call it when the stage opens, and at the end of the instant before each
   * command.
   */
  compare(cluster: Cluster): void {
    const { kernel } = cluster;
    for (; ; this.#next++) {
      const point = this.#points[this.#next];
      if (point === undefined || point.at > kernel.now) return;
      if (!this.#isMet(point, cluster)) this.#differs(point.at);
    }
  }

  /** The same build must match exactly. Another build never does, so only the visible state is compared. */
  #isMet({ at, hash, seen }: Checkpoint, { kernel, recorded }: Cluster): boolean {
    if (this.#engine === ENGINE) return at === kernel.now && hash === shortHash(kernel);
    return seen === undefined || seen === recorded.seen();
  }
}
