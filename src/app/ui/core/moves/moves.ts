/** Executes scripted moves: on the stage for a lesson or a figure, and in the background for a slide. */
import { moveMessages } from "../../../i18n/moves";
import type { Condition } from "../../../lessons/format/condition";
import { workloadToDeleteFrom, type Move } from "../../../lessons/format/move";
import { moveCommand } from "../../../lessons/judge/move-command";
import type { PropertyValue } from "../../../lessons/judge/read-property";
import {
  addName,
  holds,
  valueOf,
  withNames,
  type CheckContext,
  type Names,
} from "../../../lessons/judge/check-evaluator";
import type { Command, HistoryEntry, Scene } from "../../../worker/protocol/protocol";
import { currentScene, useCluster } from "../scene/cluster-store";
import { fromSnapshot, type MutableScene } from "../scene/indexed-scene";
import { knownHistory } from "../session/session-history";
import { send, traceRequest } from "../session/session-transport";
import { runToTime } from "../playback/controls";
import { cachedOutputOf, originOf, typeLine, type LineResult, type MoveMode } from "./lesson-shell";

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

/** The cluster that moves act on. */
export interface MoveSession {
  readonly scene: () => Scene;
  readonly history: () => readonly HistoryEntry[];
  readonly typeLine: (line: string, mode: MoveMode) => Promise<LineResult>;
  /** Rejects if the cluster refuses the command. A traced request runs until it ends. */
  readonly apply: (command: Command, mode: MoveMode) => Promise<unknown>;
  /** The latest output of a command that a condition reads; undefined until it has run. */
  readonly outputOf: (line: string, time: number) => string | undefined;
  readonly wait: (duration: number, shouldContinue: () => boolean) => Promise<unknown>;
  readonly waitUntil: typeof passTime;
  /** Called as a `wait until` ends, with the move's position. */
  readonly onReached?: (condition: Condition, context: CheckContext, index: number) => void;
}

export const stageSession = (waitUntil = passTime): MoveSession => ({
  ...{ scene: sceneNow, history: knownHistory, outputOf: cachedOutputOf, typeLine, waitUntil },
  apply: (command, mode) =>
    command.type === "trace-request"
      ? traceRequest(command, originOf(mode))
      : send({ t: "command", command }, originOf(mode)),
  wait: (duration, shouldContinue) => waitUntil(duration, () => false, shouldContinue),
});

/** `index` is the move's position. */
export type MoveFailure = { readonly index: number } &
  /** `said` is the terminal output or the cluster's error message. */
  (
    | { readonly kind: "failed"; readonly move: string; readonly said: string }
    /** Timed out waiting for a condition. */
    | { readonly kind: "vain"; readonly condition: Condition; readonly now: PropertyValue }
    /** A `let` found no value to bind. */
    | { readonly kind: "nameless"; readonly name: string }
  );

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
  session: MoveSession = stageSession(),
): Promise<MovesOutcome> {
  let names = known;
  const failures: MoveFailure[] = [];
  const sight = () => {
    const scene = session.scene();
    return { begin: scene, scene, names, outputOf: (line: string) => session.outputOf(line, scene.time) };
  };
  for (const [index, move] of moves.entries()) {
    if (!shouldContinue()) break;
    switch (move.kind) {
      case "typed": {
        const line = withNames(move.line, names);
        const { code, printed } = await session.typeLine(line, mode);
        if (code !== 0) failures.push({ index, kind: "failed", move: line, said: printed });
        break;
      }
      case "done": {
        const text = withNames(move.text, names);
        const refused = await tryAction(text, mode, session);
        if (refused !== undefined) failures.push({ index, kind: "failed", move: text, said: refused });
        break;
      }
      case "wait":
        await session.wait(move.seconds * SECOND, shouldContinue);
        break;
      case "until": {
        const { condition } = move;
        const isReached = await session.waitUntil(
          LESSON_WAIT_TIMEOUT,
          () => holds(condition, sight()),
          shouldContinue,
        );
        if (isReached) session.onReached?.(condition, sight(), index);
        else if (shouldContinue())
          failures.push({ index, kind: "vain", condition, now: valueOf(condition.left, sight()) });
        break;
      }
      case "let": {
        const { value: from } = move;
        const value =
          from.kind === "line"
            ? (await session.typeLine(withNames(from.line, names), mode === "shown" ? "hidden" : mode))
                .printed
            : valueOf(from, sight());
        if (value === undefined) failures.push({ index, kind: "nameless", name: move.name });
        names = addName(names, move.name, value);
      }
    }
  }
  return { names, failures };
}

/** Runs a stage action and returns its error message, or undefined on success. */
async function tryAction(text: string, mode: MoveMode, session: MoveSession): Promise<string | undefined> {
  const command = moveCommand(text, session.scene(), session.history());
  const workload = workloadToDeleteFrom(text);
  if (!command) return workload && moveMessages().noPodToDelete(workload);
  return session.apply(mode === "setup" ? { ...command, setup: true } : command, mode).then(
    () => undefined,
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  );
}
