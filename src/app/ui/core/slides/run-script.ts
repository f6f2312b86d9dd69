/** Turns a written slide's moves into a history, by running them on a background cluster. */
import type { SlideMoves, SlideScript } from "../../../lessons/deck/deck";
import type { Move } from "../../../lessons/format/move";
import type { Names } from "../../../lessons/judge/check-evaluator";
import type { CaptionView, HistoryEntry } from "../../../worker/protocol/protocol";
import type { LineResult, MoveMode } from "../moves/lesson-shell";
import { runMoves, SECOND, type MoveFailure, type MoveSession, type MovesOutcome } from "../moves/moves";
import type { Instant } from "../scene/recording";
import type { BackgroundCluster } from "./background-cluster";
import { countsUnreadyPods } from "./unreported-readiness";

/** The run of one `setup` or `do` block. */
export interface BlockRun extends MovesOutcome {
  readonly start: Instant;
  readonly end: Instant;
  readonly captions: readonly CaptionView[];
}

export interface Block {
  readonly moves: readonly Move[];
  readonly mode: "setup" | "hidden";
  readonly names: Names;
  readonly session: MoveSession;
}

/** Called for each block of a script in order, also for an empty one. The history ends with the last one's `end`. */
export type BlockPlayer = (block: Block) => Promise<BlockRun>;

export interface ScriptRun {
  /** A saved session that lasts until the slide's end. */
  readonly session: string;
  /** After the setup. */
  readonly start: Instant;
  readonly end: Instant;
  readonly names: Names;
  /** The same, with pods named as in the picture. */
  readonly shortNames: Names;
  /** Those of the slide's own moves. */
  readonly failures: Readonly<Record<keyof SlideMoves, readonly MoveFailure[]>>;
  /** The positions of the waits that ended on pods that were not reported as Ready. */
  readonly earlyWaits: Readonly<Record<keyof SlideMoves, readonly number[]>>;
  /** The ids of the requests that they traced. */
  readonly traces: readonly number[];
  /** `setup` and `do` of each earlier slide, and then the slide's own. */
  readonly blocks: readonly BlockRun[];
}

const MAX_STORY = 10 * 60 * SECOND;
/** A story may pause for this long, as between a request and its first effect. */
const MAX_STORY_PAUSE = 3 * SECOND;

/** Polls at virtual times, so that equal moves always give the same history. */
export async function pollUntil(
  cluster: BackgroundCluster,
  timeout: number,
  reached: () => Promise<boolean> | boolean,
): Promise<boolean> {
  const [start, end] = [cluster.time, cluster.time + timeout];
  while (!(await reached())) {
    if (cluster.time >= end) return false;
    await cluster.runFor(Math.min(end - cluster.time, Math.max(SECOND / 2, (cluster.time - start) / 10)));
  }
  return true;
}

/** @param isByUser waits for an earlier Stop or Start, as a lesson's `do` block does */
function sessionOf(cluster: BackgroundCluster, isByUser: boolean): MoveSession {
  const origin = isByUser ? ({ byUser: true } as const) : {};
  const marksOf = (mode: MoveMode): { readonly setup?: true } => (mode === "setup" ? { setup: true } : {});
  const outputs = new Map<string, LineResult | undefined>();
  return {
    scene: () => cluster.scene,
    history: () => cluster.history,
    typeLine: (line, mode) => cluster.typeLine(line, { ...origin, ...marksOf(mode) }),
    apply: (command) =>
      cluster.client.send(
        command.type === "trace-request"
          ? { t: "trace", request: command, ...origin }
          : { t: "command", command, ...origin },
      ),
    outputOf: (line) => outputs.set(line, outputs.get(line)).get(line),
    wait: (duration) => cluster.runFor(duration),
    waitUntil(timeout, reached) {
      // The first evaluation names the commands that the condition reads.
      outputs.clear();
      reached();
      return pollUntil(cluster, timeout, async () => {
        for (const line of outputs.keys()) outputs.set(line, await cluster.typeLine(line, { hidden: true }));
        return reached();
      });
    },
  };
}

/** A `do` block that ends with an action runs until its captions end. */
export async function finishStory(cluster: BackgroundCluster, { moves, mode }: Block): Promise<void> {
  const last = moves.findLast(({ kind }) => kind !== "let")?.kind;
  if (mode === "setup" || (last !== "typed" && last !== "done")) return;
  let activeAt = cluster.time;
  await pollUntil(cluster, MAX_STORY, () => {
    if (!cluster.isStoryOver) activeAt = cluster.time;
    return cluster.time - activeAt >= MAX_STORY_PAUSE;
  });
}

const playAsWritten =
  (cluster: BackgroundCluster): BlockPlayer =>
  async (block) => {
    const [start, captions] = [cluster.now, cluster.watchCaptions()];
    const outcome = await runMoves(block.moves, block.names, () => true, block.mode, block.session);
    await finishStory(cluster, block);
    return { ...outcome, start, end: cluster.now, captions: captions() };
  };

type Played = Omit<ScriptRun, "session" | "shortNames">;

async function playSlide(
  cluster: BackgroundCluster,
  { setup, played }: SlideMoves,
  known: Pick<Played, "names" | "blocks">,
  playBlock: BlockPlayer,
  offsets?: readonly number[],
): Promise<Played> {
  const lastTrace = cluster.scene.lastTrace?.id ?? 0;
  const earlyWaits: Record<keyof SlideMoves, number[]> = { setup: [], played: [] };
  const sessionFor = (block: keyof SlideMoves): MoveSession => ({
    ...sessionOf(cluster, block === "played"),
    onReached: (condition, context, index) =>
      countsUnreadyPods(condition, context) && earlyWaits[block].push(index),
  });
  const prepared = await playBlock({
    moves: setup,
    mode: "setup",
    names: known.names,
    session: sessionFor("setup"),
  });
  if (offsets) await cluster.client.send({ t: "record", phase: "open", offsets });
  // Views query the cluster by time alone, so the opening must precede the first action.
  if (played.length > 0) await cluster.runFor(1);
  const shown = await playBlock({
    moves: played,
    mode: "hidden",
    names: prepared.names,
    session: sessionFor("played"),
  });
  const traces = Array.from(
    { length: (cluster.scene.lastTrace?.id ?? 0) - lastTrace },
    (_, i) => lastTrace + 1 + i,
  );
  return {
    start: prepared.end,
    end: shown.end,
    names: shown.names,
    traces,
    earlyWaits,
    failures: { setup: prepared.failures, played: shown.failures },
    blocks: [...known.blocks, prepared, shown],
  };
}

/** Earlier slides run exactly as when they are shown. Only afterwards do their commands become this slide's setup. */
function withSetup(session: string, count: number): string {
  const saved: { readonly lines: readonly { readonly entries: readonly HistoryEntry[] }[] } =
    JSON.parse(session);
  const lines = saved.lines.map((line) => ({
    ...line,
    checkpoints: [],
    entries: line.entries.map(({ at, command }, i) => ({
      at,
      command: i < count ? { ...command, setup: true } : command,
    })),
  }));
  return JSON.stringify({ ...saved, lines });
}

/** The frames to record while the moves run. */
export interface RecordingPlan {
  readonly forLoops: boolean;
  /** The times of the steps from the slide's start. Undefined if it does not open there. */
  readonly offsets: readonly number[] | undefined;
}

export async function playScript(
  cluster: BackgroundCluster,
  script: SlideScript,
  {
    plan,
    playBlock = playAsWritten(cluster),
  }: { plan?: RecordingPlan | undefined; playBlock?: BlockPlayer } = {},
): Promise<ScriptRun> {
  const { send } = cluster.client;
  await send({ t: "init", config: script.cluster, withStandby: false });
  if (plan) await send({ t: "record", phase: "begin", forLoops: plan.forLoops });
  let known: Pick<Played, "names" | "blocks"> = { names: {}, blocks: [] };
  for (const moves of script.earlier) known = await playSlide(cluster, moves, known, playBlock);
  const played = await playSlide(cluster, script, known, playBlock, plan?.offsets);
  const session = await send({
    t: "save",
    brief: true,
    ...(played.end.time < cluster.time && { upTo: played.end }),
  });
  const shortNames = Object.fromEntries(
    Object.entries(played.names).map(([name, value]) => [
      name,
      cluster.shortNames.get(String(value)) ?? value,
    ]),
  );
  return {
    ...played,
    shortNames,
    session: script.earlier.length > 0 ? withSetup(session, played.start.done) : session,
  };
}
