/** Runs changed moves. Their waits were written for other values, so the written run shows how long to wait. */
import { deepEqual } from "../../../../shared/data/deep-equal";
import { moveMessages } from "../../../i18n/moves";
import { replayMessages } from "../../../i18n/replay";
import type { SlideScript } from "../../../lessons/deck/deck";
import type { Move } from "../../../lessons/format/move";
import type { CaptionView } from "../../../worker/protocol/protocol";
import { runMoves, SECOND, type MoveFailure, type MoveSession } from "../../core/moves/moves";
import type { Instant } from "../../core/scene/recording";
import type { Moment } from "../../core/session/moment";
import { BackgroundCluster } from "../../core/slides/background-cluster";
import {
  finishStory,
  playScript,
  pollUntil,
  type Block,
  type BlockRun,
  type ScriptRun,
} from "../../core/slides/run-script";
import { finishRecording, planFor, recordMoment } from "../deck/recordings/record";
import { blocksOfScript } from "./draft";
import { slowdownOf } from "./slowdown";

/** Enough for an eviction, or for three probes with a period of three minutes. */
const SLIDE_TIMEOUT = 10 * 60 * SECOND;
/** For the blocks that run before the slide opens. */
const EARLIER_TIMEOUT = 3 * 60 * SECOND;
/** After this long without a caption, a wait whose expected captions have all occurred has missed its value. */
const SETTLED = 30 * SECOND;
/** An event can fall elsewhere in the period of the loop that causes it. */
const PAUSE_MARGIN = 2;
/** A block with fixed waits is lengthened by at most this factor, or else to `EARLIER_TIMEOUT`. */
const MAX_STRETCH = 20;
const MAX_TAIL = 8 * SECOND;
const PROGRESS_INTERVAL_MS = 200;

/** A move fails because of the change, so the slide cannot show what the teacher meant. */
export class RejectedMove extends Error {
  readonly move: Move;

  constructor(move: Move, message: string) {
    super(message);
    this.move = move;
  }
}

export interface Written {
  readonly script: SlideScript;
  readonly run: ScriptRun;
}

/** The same block in the written slide. */
interface Reference {
  readonly moves: readonly Move[];
  readonly run: BlockRun | undefined;
  readonly isLast: boolean;
  /** The factor by which the change may lengthen its pauses. */
  readonly slowdown: number;
}

/** The written captions of a kind that has not occurred. */
export function missingCaptions(
  written: readonly CaptionView[],
  occurred: readonly CaptionView[],
): readonly CaptionView[] {
  const keys = new Set(occurred.map(({ key }) => key));
  return written.filter(({ key }) => !keys.has(key));
}

export function failureText(failure: MoveFailure): string {
  if (failure.kind === "vain") return failure.condition.text;
  return failure.kind === "failed" ? failure.said.trim() : replayMessages().noValue(failure.name);
}

/** The longest time for which a block had no caption, before one or before its end. */
function longestPause({ start, captions, end }: BlockRun): number {
  const times = [...captions.map(({ at }) => at), end.time];
  return times.reduce((max, time, i) => Math.max(max, time - (times[i - 1] ?? start.time)), SECOND);
}

class ChangedBlock {
  readonly #cluster: BackgroundCluster;
  readonly #block: Block;
  readonly #reference: Reference;
  readonly #start: Instant;
  readonly #captions: () => readonly CaptionView[];
  readonly #writtenDuration: number;
  /** All waits share it, so that a block with several that never end takes no longer. */
  #timeLeft: number;

  constructor(cluster: BackgroundCluster, block: Block, reference: Reference) {
    const { run, isLast } = reference;
    [this.#cluster, this.#block, this.#reference] = [cluster, block, reference];
    [this.#start, this.#captions] = [cluster.now, cluster.watchCaptions()];
    this.#writtenDuration = run ? run.end.time - run.start.time : 0;
    this.#timeLeft = Math.max(isLast ? SLIDE_TIMEOUT : EARLIER_TIMEOUT, this.#writtenDuration);
  }

  get #quietFor(): number {
    return this.#cluster.time - (this.#captions().at(-1)?.at ?? this.#start.time);
  }

  get #missing(): number {
    return missingCaptions(this.#reference.run?.captions ?? [], this.#captions()).length;
  }

  /** No timer, start or rollout is pending, and any pause of the written block would have ended by now. */
  get #isAtRest(): boolean {
    const { run, slowdown } = this.#reference;
    if (!run || !this.#cluster.isStoryOver) return false;
    const idleFor = Math.min(this.#quietFor, this.#cluster.time - (this.#cluster.history.at(-1)?.at ?? 0));
    return idleFor >= Math.max(SETTLED, PAUSE_MARGIN * slowdown * longestPause(run));
  }

  readonly #waitUntil: MoveSession["waitUntil"] = async (timeout, reached, shouldContinue) => {
    const from = this.#cluster.time;
    const hasMissed = (): boolean =>
      this.#captions().length > 0 &&
      this.#missing === 0 &&
      this.#quietFor >= Math.max(SETTLED, 2 * this.#writtenDuration);
    const limit = Math.min(timeout, Math.max(this.#timeLeft, SETTLED));
    const isOver = (): boolean => reached() || hasMissed();
    await this.#block.session.waitUntil(limit, () => isOver() || this.#isAtRest, shouldContinue);
    const isReached = isOver();
    if (!isReached) this.#timeLeft -= this.#cluster.time - from;
    return isReached;
  };

  /** A played move that only fails as a consequence is part of the outcome. */
  #rejects(move: Move, failure: MoveFailure): boolean {
    const isEdited = !this.#reference.moves.some((written) => deepEqual(written, move));
    return failure.kind !== "vain" && (isEdited || this.#block.mode === "setup");
  }

  /** Lengthens the block until the written captions have occurred, and new ones have paused as they did there. */
  async #catchUp(): Promise<Instant> {
    const [cluster, { run }] = [this.#cluster, this.#reference];
    const last = run?.captions.at(-1);
    if (!run || !last || this.#timeLeft <= 0) return cluster.now;
    // A caption can precede the end by a part of the polling interval.
    const tail = Math.min(MAX_TAIL, run.end.time - last.at) - SECOND;
    const pause = async (): Promise<Instant> => {
      await pollUntil(cluster, 2 * SETTLED, () => this.#quietFor >= tail);
      return cluster.now;
    };
    const stretched = Math.max(EARLIER_TIMEOUT, MAX_STRETCH * this.#writtenDuration);
    const deadline = this.#start.time + Math.min(this.#timeLeft, stretched);
    let end = await pause();
    for (let missing = this.#missing; missing > 0; missing = this.#missing) {
      const before = missing;
      // Only a run that outlasts its end reports what it has waited for.
      const isOver = (): boolean => this.#missing < before || (cluster.time > end.time && this.#isAtRest);
      await pollUntil(cluster, deadline - cluster.time, isOver);
      if (this.#missing === before) break;
      // A picture at the instant of a caption would lack its effect.
      await cluster.runFor(SECOND);
      end = await pause();
    }
    // Only the last block's history can be cut.
    return this.#reference.isLast ? end : cluster.now;
  }

  async play(): Promise<BlockRun> {
    const { moves, mode } = this.#block;
    const session = { ...this.#block.session, waitUntil: this.#waitUntil };
    let { names } = this.#block;
    const failures: MoveFailure[] = [];
    // Counted from the end, since the draft can add moves for the default Deployment.
    const shift = this.#reference.moves.length - moves.length;
    for (const [index, move] of moves.entries()) {
      const outcome = await runMoves([move], names, () => true, mode, session);
      const [failure] = outcome.failures;
      ({ names } = outcome);
      const failsAsWritten = this.#reference.run?.failures.some(
        (one) => one.index === index + shift || deepEqual(this.#reference.moves[one.index], move),
      );
      if (!failure || failsAsWritten) continue;
      if (this.#rejects(move, failure)) {
        const text = failureText(failure);
        throw new RejectedMove(move, failure.kind === "failed" ? replayMessages().rejected(text) : text);
      }
      failures.push({ ...failure, index });
    }
    await finishStory(this.#cluster, this.#block);
    const waitsOf = (all: readonly Move[]): readonly Move[] => all.filter(({ kind }) => kind === "wait");
    // The teacher may have chosen the slide's end.
    const hasOwnEnd = mode !== "setup" && !deepEqual(waitsOf(moves), waitsOf(this.#reference.moves));
    const end = hasOwnEnd || moves.length === 0 ? this.#cluster.now : await this.#catchUp();
    const captions = this.#captions().filter(({ at }) => at <= end.time);
    return { names, failures, start: this.#start, end, captions };
  }
}

let prepared: BackgroundCluster | undefined;

/**
 * Starts the next run's worker while the teacher types. A cold one needs seconds to boot and to load kubectl.
 * @returns a function that gives it up, unless a run has taken it
 */
export function prepareRun(script: SlideScript, origin: Moment["origin"]): () => void {
  const cluster = (prepared = new BackgroundCluster(origin === "external"));
  const { send, close } = cluster.client;
  // The second request waits for all code that a command needs. The run itself reports any failure.
  void Promise.allSettled([
    send({ t: "prepare", config: script.cluster }),
    send({ t: "unfinished", line: "" }),
  ]);
  return () => {
    if (prepared !== cluster) return;
    prepared = undefined;
    close();
  };
}

export interface ChangedRun extends ScriptRun {
  /** For how long the slide's `do` block ran, also beyond its `end`. */
  readonly observed: number;
  readonly typed: BackgroundCluster["typed"];
}

interface RunOptions<M> {
  readonly origin: Moment["origin"];
  readonly signal: AbortSignal;
  readonly forLoops: boolean;
  /** The run's `failures` omit those of the written run. */
  readonly momentOf: (run: ChangedRun) => M;
  /** Receives the simulated time so far. */
  readonly onProgress: (simulated: number) => void;
}

/** Runs and records the changed moves. Rejects with `RejectedMove`, or with a message for the user. */
export async function runChanged<M extends Moment>(
  script: SlideScript,
  written: Written,
  { origin, signal, forLoops, momentOf, onProgress }: RunOptions<M>,
): Promise<M> {
  signal.throwIfAborted();
  const cluster = prepared ?? new BackgroundCluster(origin === "external");
  prepared = undefined;
  const close = (): void => cluster.client.close();
  signal.addEventListener("abort", close);
  const slowdown = slowdownOf(written.script, script);
  let progress: ReturnType<typeof setInterval> | undefined;
  // Counted from the end, since the teacher may have deleted an earlier slide.
  let index = -blocksOfScript(script).length;
  const play = (block: Block): Promise<BlockRun> => {
    const [moves = [], run] = [blocksOfScript(written.script).at(index), written.run.blocks.at(index)];
    progress ??= setInterval(() => onProgress(cluster.time - cluster.scene.openedAt), PROGRESS_INTERVAL_MS);
    return new ChangedBlock(cluster, block, { moves, run, slowdown, isLast: ++index === 0 }).play();
  };
  const requireConsent = (): void => {
    if (cluster.hasRefusedCode) throw new Error(moveMessages().needsConsent);
  };
  try {
    const plan = planFor(script, { forLoops, offsets: [0] });
    const run = await playScript(cluster, script, { plan, playBlock: play }).finally(requireConsent);
    clearInterval(progress);
    const moment = momentOf({ ...run, typed: cluster.typed, observed: cluster.time - run.start.time });
    if (plan && run.end.time === cluster.time) return await finishRecording(cluster, moment);
    // The cluster has run past the slide's end. Its worker is free for the replay.
    close();
    return { ...moment, recording: (await recordMoment(moment, signal)).recording };
  } finally {
    clearInterval(progress);
    signal.removeEventListener("abort", close);
    close();
  }
}
