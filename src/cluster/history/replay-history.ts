/** Replays a history, in the build that recorded it or in another. */
import { assert } from "../../shared/assert";
import { Lazy } from "../../shared/lazy";
import { MS, SECOND, type Micros } from "../../machine/kernel/time";
import { shortHash } from "./checkpoints";
import type { Cluster } from "../cluster";
import type { Checkpoint, Command, History } from "../commands";
import { ENGINE } from "./engine";

/** Maps a recorded command to the one to apply, or returns the same object. */
type Substitute = (command: Command) => Command;

/**
 * Creates one replay's substitution of pod names. It loads with the reader for saved sessions, which are the only
 * source of another build's history.
 */
export const podSubstitution = new Lazy<(cluster: Cluster) => Substitute>("substitutes for missing pods");

/** Virtual time between yields. */
export const REPLAY_STEP = 100 * MS;
/** How long a diverged run retries a rejected command, e.g. while the previous command line is still running. */
const RETRY_TIMEOUT = 5 * SECOND;

/** A run's commands, the build that recorded them and, if known, its checkpoints. */
export type ReplayLog = Pick<History, "engine" | "entries"> & Partial<Pick<History, "checkpoints">>;

/**
 * Applies a history's commands to a booted cluster, up to the last one or `until`. Calls `onDiverge` with the time
 * of each detected divergence from the recording.
 *
 * In an identical run, a rejected command is a bug. In any other, missing pods are replaced by substitutes, or the
 * command is skipped.
 */
export function* replayHistoryEntries(
  cluster: Cluster,
  { engine, entries, checkpoints = [] }: ReplayLog,
  until: Micros | undefined,
  onDiverge: (at: Micros) => void,
): Generator<void, void, undefined> {
  const { kernel } = cluster;
  const verifier = new CheckpointVerifier(checkpoints, engine, onDiverge);
  const substitute: Substitute = podSubstitution.ifLoaded?.(cluster) ?? ((command) => command);
  verifier.compare(cluster);
  for (const [i, { at, command }] of entries.entries()) {
    if (until !== undefined && at > until) break;
    yield* advanceTo(cluster, at);
    verifier.compare(cluster);
    if (engine === ENGINE && cluster.differsFrom === undefined) {
      const outcome = cluster.apply(command);
      assert(outcome.ok, () => `a command of the history failed: ${JSON.stringify(command)}`);
    } else {
      const limit = Math.min(kernel.now + RETRY_TIMEOUT, entries[i + 1]?.at ?? Infinity, until ?? Infinity);
      if (!(yield* attempt(cluster, command, substitute, limit))) onDiverge(at);
    }
    yield;
  }
  if (until !== undefined) yield* advanceTo(cluster, until);
}

/** Retries a command until `limit`. Returns true only if it succeeded at once and unchanged. */
function* attempt(
  cluster: Cluster,
  command: Command,
  substitute: Substitute,
  limit: Micros,
): Generator<void, boolean, undefined> {
  for (let first = true; ; first = false) {
    const resolved = substitute(command);
    if (cluster.apply(resolved).ok) return first && resolved === command;
    if (cluster.kernel.now >= limit) return false;
    yield* advanceTo(cluster, Math.min(limit, cluster.kernel.now + REPLAY_STEP));
  }
}

/** Runs until a time, unless that time has passed. */
function* advanceTo({ kernel }: Cluster, until: Micros): Generator<void, void, undefined> {
  while (kernel.now < until) {
    kernel.runUntil(Math.min(until, kernel.now + REPLAY_STEP));
    yield;
  }
}

/** Compares recorded checkpoints with the current run. */
class CheckpointVerifier {
  readonly #points: readonly Checkpoint[];
  readonly #engine: string;
  readonly #onDiverge: (at: Micros) => void;
  #next = 0;

  constructor(points: readonly Checkpoint[], engine: string, onDiverge: (at: Micros) => void) {
    this.#points = points;
    this.#engine = engine;
    this.#onDiverge = onDiverge;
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
      if (!this.#matches(point, cluster)) this.#onDiverge(point.at);
    }
  }

  /** The same build must match exactly. Another build never does, so only the visible state is compared. */
  #matches({ at, hash, seen }: Checkpoint, { kernel, recorded }: Cluster): boolean {
    if (this.#engine === ENGINE) return at === kernel.now && hash === shortHash(kernel);
    return seen === undefined || seen === recorded.visibleDigest();
  }
}
