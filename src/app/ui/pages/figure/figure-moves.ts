/** Runs a figure's moves, and explains the first one that fails. */
import { figureMessages } from "../../../i18n/figure";
import { commandOf, scalingOf, type Move } from "../../../lessons/format/move";
import type { Names } from "../../../lessons/judge/check-evaluator";
import { runMoves, type MoveFailure, type passTime } from "../../core/moves/moves";
import { currentScene, useCluster } from "../../core/scene/cluster-store";
import { currentRecording } from "../../core/scene/displayed-scene";

const MAX_REASON_LENGTH = 300;

function reasonOf(failure: MoveFailure): string {
  const { moves } = figureMessages();
  if (failure.kind === "vain") return moves.timedOut(failure.condition.text);
  if (failure.kind === "nameless") return moves.noValue(failure.name);
  return failure.said.trim().slice(-MAX_REASON_LENGTH) || failure.move;
}

/** The cluster accepts these commands silently even if they change nothing, so a button would seem broken. */
function reasonToSkip(move: Move): string | undefined {
  const { moves } = figureMessages();
  // While a caption is shown, the stage is behind the cluster.
  const scene = useCluster.getState().looking ? currentScene() : currentRecording()?.head.scene;
  const command = move.kind === "done" ? commandOf(move.text) : undefined;
  if (command?.type === "power-off" && scene?.hosts[command.host]?.powered === false)
    return moves.alreadyOff(command.host);
  if (command?.type === "power-on" && scene?.hosts[command.host]?.powered)
    return moves.alreadyOn(command.host);
  const scaling = move.kind === "done" ? scalingOf(move.text) : undefined;
  if (!scaling || scene?.workloads[`Deployment/default/${scaling.name}`]?.want !== scaling.replicas)
    return undefined;
  return moves.alreadyScaled(scaling.name, scaling.replicas);
}

/** A button with only this move reports that it has nothing to do. */
export const reasonToSkipAll = ([move, ...others]: readonly Move[]): string | undefined =>
  move && others.length === 0 ? reasonToSkip(move) : undefined;

export interface MovesResult {
  readonly names: Names;
  /** Undefined if all moves succeeded. */
  readonly reason: string | undefined;
}

/** Unlike a lesson, a figure stops at the first failure. */
export async function runUntilFailure(
  moves: readonly Move[],
  known: Names,
  shouldContinue: () => boolean,
  wait: typeof passTime,
): Promise<MovesResult> {
  let names = known;
  for (const move of moves) {
    const outcome = await runMoves([move], names, shouldContinue, "hidden", wait);
    const [failure] = outcome.failures;
    if (failure) return { names, reason: reasonOf(failure) };
    names = outcome.names;
  }
  return { names, reason: undefined };
}
