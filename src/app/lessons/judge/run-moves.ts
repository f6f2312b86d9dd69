/** Executes moves on any cluster: the stage, a slide's background cluster, or that of a test. */
import type { Command, HistoryEntry, Scene } from "../../worker/protocol/protocol";
import type { Condition, Value } from "../format/condition";
import { podActionOf, type Move, type PodAction } from "../format/move";
import {
  addName,
  commandErrorOf,
  holds,
  observedValue,
  SECOND,
  valueOf,
  withNames,
  type CheckContext,
  type Names,
} from "./check-evaluator";
import type { CommandOutputLookup, LineResult } from "./command-result";
import { moveCommands } from "./move-command";
import type { PropertyValue } from "./read-property";

export { SECOND, type LineResult };

/** Timeout for a lesson's waits, in virtual time. */
export const LESSON_WAIT_TIMEOUT = 20 * 60 * SECOND;

export const isAction = ({ kind }: Move): boolean => kind === "typed" || kind === "done";

/** `shown` echoes commands and their output in the page's terminal. `setup` keeps them out of the user's actions. */
export type MoveMode = "hidden" | "shown" | "setup";

/** The cluster that moves act on. */
export interface MoveSession {
  readonly scene: () => Scene;
  /** The scene to which counts such as `web.new` and `before` refer. By default, the current one. */
  readonly begin?: Scene | undefined;
  readonly history: () => readonly HistoryEntry[];
  readonly typeLine: (line: string, mode: MoveMode) => Promise<LineResult>;
  /** Rejects if the cluster refuses the command. A traced request runs until it ends. */
  readonly apply: (command: Command, mode: MoveMode) => Promise<unknown>;
  /** The latest output of a command that a condition reads; undefined until it has run. */
  readonly outputOf: (line: string, time: number) => LineResult | undefined;
  readonly wait: (duration: number, shouldContinue: () => boolean) => Promise<unknown>;
  /** @returns whether the condition was reached before the timeout */
  readonly waitUntil: (
    timeout: number,
    reached: () => boolean,
    shouldContinue: () => boolean,
  ) => Promise<boolean>;
  /** Called as a `wait until` ends, with the move's position. */
  readonly onReached?: (condition: Condition, context: CheckContext, index: number) => void;
}

/** `index` is the move's position. */
export type MoveFailure = { readonly index: number } &
  /** `said` is the terminal output or the cluster's error message. `noPod` is the action if it found no pod. */
  (
    | { readonly kind: "failed"; readonly move: string; readonly said: string; readonly noPod?: PodAction }
    /** Timed out waiting for a condition. `error` is the output of its command, if that fails. */
    | {
        readonly kind: "vain";
        readonly condition: Condition;
        readonly now: PropertyValue;
        readonly error?: string | undefined;
      }
    /** A `let` found no value to bind. */
    | { readonly kind: "nameless"; readonly name: string }
  );

/** The variable bindings after the moves, and any failures. */
export interface MovesOutcome {
  readonly names: Names;
  readonly failures: readonly MoveFailure[];
}

/** Runs the moves in order, continuing after failures, until `shouldContinue` returns false. */
export async function executeMoves(
  moves: readonly Move[],
  known: Names,
  session: MoveSession,
  mode: MoveMode = "hidden",
  shouldContinue: () => boolean = () => true,
): Promise<MovesOutcome> {
  let names = known;
  const failures: MoveFailure[] = [];
  const context = (): CheckContext => {
    const scene = session.scene();
    const { begin = scene } = session;
    return { begin, scene, names, outputOf: (line) => session.outputOf(line, scene.time) };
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
        const refusal = await tryAction(text, mode, session);
        if (refusal !== undefined) failures.push({ index, kind: "failed", move: text, ...refusal });
        break;
      }
      case "wait":
        await session.wait(move.seconds * SECOND, shouldContinue);
        break;
      case "until": {
        const { condition } = move;
        const reached = (): boolean => holds(condition, context());
        if (await session.waitUntil(LESSON_WAIT_TIMEOUT, reached, shouldContinue))
          session.onReached?.(condition, context(), index);
        else if (shouldContinue()) failures.push({ index, ...timeoutOf(condition, context()) });
        break;
      }
      case "let": {
        const fresh = await withFreshOutputs(
          move.value,
          context,
          session,
          mode === "shown" ? "hidden" : mode,
        );
        const [value, said] = [valueOf(move.value, fresh), commandErrorOf([move.value], fresh)];
        if (said !== undefined)
          failures.push({ index, kind: "failed", move: withNames(move.text, names), said });
        else if (value === undefined) failures.push({ index, kind: "nameless", name: move.name });
        names = addName(names, move.name, value);
      }
    }
  }
  return { names, failures };
}

function timeoutOf(
  condition: Condition,
  context: CheckContext,
): Omit<Extract<MoveFailure, { kind: "vain" }>, "index"> {
  const error = commandErrorOf([condition.left, condition.right], context);
  return { kind: "vain", condition, now: observedValue(condition, context), error };
}

/** Runs the commands that the value reads, and waits for them. */
async function withFreshOutputs(
  value: Value,
  context: () => CheckContext,
  session: MoveSession,
  mode: MoveMode,
): Promise<CheckContext> {
  const outputs = new Map<string, LineResult | undefined>();
  const outputOf: CommandOutputLookup = (line) => outputs.set(line, outputs.get(line)).get(line);
  const before = { ...context(), outputOf };
  valueOf(value, before);
  if (outputs.size === 0) return before;
  for (const line of outputs.keys()) outputs.set(line, await session.typeLine(line, mode));
  return { ...context(), outputOf };
}

/** Runs a stage action. Returns undefined on success. */
async function tryAction(
  text: string,
  mode: MoveMode,
  session: MoveSession,
): Promise<Pick<Extract<MoveFailure, { kind: "failed" }>, "said" | "noPod"> | undefined> {
  const commands = moveCommands(text, session.scene(), session.history());
  if (commands.length === 0) {
    const noPod = podActionOf(text);
    return { said: "", ...(noPod && { noPod }) };
  }
  for (const command of commands) {
    const refusal = await session.apply(mode === "setup" ? { ...command, setup: true } : command, mode).then(
      () => undefined,
      (error: unknown) => ({ said: error instanceof Error ? error.message : String(error) }),
    );
    if (refusal) return refusal;
  }
  return undefined;
}
