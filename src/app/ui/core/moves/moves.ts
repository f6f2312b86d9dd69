/** Executes a lesson's scripted moves in the page, through its own shell session and the stage's commands. */
import { moveMessages } from "../../../i18n/moves";
import type { Condition } from "../../../lessons/format/condition";
import { workloadToDeleteFrom, type Move } from "../../../lessons/format/move";
import { moveCommand } from "../../../lessons/judge/move-command";
import type { PropertyValue } from "../../../lessons/judge/read-property";
import { addName, holds, valueOf, withNames, type Names } from "../../../lessons/judge/check-evaluator";
import type { Command } from "../../../worker/protocol/protocol";
import { currentScene, useCluster } from "../scene/cluster-store";
import { fromSnapshot, type MutableScene } from "../scene/indexed-scene";
import { knownHistory } from "../session/session-history";
import { send, traceRequest, type Origin } from "../session/session-transport";
import { runToTime } from "../playback/controls";
import { cachedOutputOf, originOf, typeLine, type MoveMode } from "./lesson-shell";

export const SECOND = 1_000_000;
/** Timeout for a lesson's waits, in virtual time. */
export const LESSON_WAIT_TIMEOUT = 20 * 60 * SECOND;

export const isAction = ({ kind }: Move): boolean => kind === "typed" || kind === "done";

/** A snapshot of the current scene that later frames do not change. */
export function sceneNow(): MutableScene {
  const scene = currentScene();
  if (scene === null) throw new Error("no cluster is on the stage yet");
  return fromSnapshot(scene).scene;
}

/**
 * Runs the simulation at full speed until `reached` returns true or `timeout` elapses.
 * @returns whether the condition was reached
 */
export async function passTime(
  timeout: number,
  reached: () => boolean,
  shouldContinue: () => boolean,
): Promise<boolean> {
  const now = (): number => useCluster.getState().clock.time;
  const end = now() + timeout;
  // Poll with exponential backoff, so that short waits end promptly and long ones stay cheap.
  for (let interval = SECOND / 2; shouldContinue() && !reached(); interval *= 1.2) {
    if (now() >= end) return false;
    await runToTime(Math.floor(Math.min(end, now() + interval)));
  }
  return reached();
}

export type MoveFailure =
  /** `said` is the terminal output or the cluster's error message. */
  | { readonly kind: "failed"; readonly move: string; readonly said: string }
  /** Timed out waiting for a condition. */
  | { readonly kind: "vain"; readonly condition: Condition; readonly now: PropertyValue }
  /** A `let` found no value to bind. */
  | { readonly kind: "nameless"; readonly name: string };

/** The variable bindings after the moves, and any failures. */
export interface MovesOutcome {
  readonly names: Names;
  readonly failures: readonly MoveFailure[];
}

/** Runs the moves in order, continuing after failures, until `shouldContinue` returns false. */
export async function runMoves(
  moves: readonly Move[],
  known: Names,
  shouldContinue: () => boolean,
  mode: MoveMode = "hidden",
  wait: typeof passTime = passTime,
): Promise<MovesOutcome> {
  let names = known;
  const failures: MoveFailure[] = [];
  const sight = () => {
    const scene = sceneNow();
    return { begin: scene, scene, names, outputOf: (line: string) => cachedOutputOf(line, scene.time) };
  };
  for (const move of moves) {
    if (!shouldContinue()) break;
    switch (move.kind) {
      case "typed": {
        const line = withNames(move.line, names);
        const { code, printed } = await typeLine(line, mode);
        if (code !== 0) failures.push({ kind: "failed", move: line, said: printed });
        break;
      }
      case "done": {
        const text = withNames(move.text, names);
        const refused = await tryAction(text, mode);
        if (refused !== undefined) failures.push({ kind: "failed", move: text, said: refused });
        break;
      }
      case "wait":
        await wait(move.seconds * SECOND, () => false, shouldContinue);
        break;
      case "until": {
        const { condition } = move;
        const isReached = await wait(LESSON_WAIT_TIMEOUT, () => holds(condition, sight()), shouldContinue);
        if (!isReached && shouldContinue())
          failures.push({ kind: "vain", condition, now: valueOf(condition.left, sight()) });
        break;
      }
      case "let": {
        const { value: from } = move;
        const value =
          from.kind === "line"
            ? (await typeLine(withNames(from.line, names), mode === "shown" ? "hidden" : mode)).printed
            : valueOf(from, sight());
        if (value === undefined) failures.push({ kind: "nameless", name: move.name });
        names = addName(names, move.name, value);
      }
    }
  }
  return { names, failures };
}

/** Runs a stage action and returns its error message, or undefined on success. */
async function tryAction(text: string, mode: MoveMode): Promise<string | undefined> {
  const command = moveCommand(text, sceneNow(), knownHistory());
  if (command) return tryCommand(mode === "setup" ? { ...command, setup: true } : command, originOf(mode));
  const workload = workloadToDeleteFrom(text);
  return workload && moveMessages().noPodToDelete(workload);
}

/** Runs a command and returns its error message, or undefined on success. A traced request runs until it ends. */
const tryCommand = (command: Command, origin: Origin): Promise<string | undefined> =>
  (command.type === "trace-request"
    ? traceRequest(command, origin)
    : send({ t: "command", command }, origin)
  ).then(
    () => undefined,
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  );
