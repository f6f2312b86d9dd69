/** Carries out what a lesson asks for, in the page: at a terminal of its own, and by the stage's own commands. */
import type { Condition } from "../../lessons/format/condition";
import { commandOf, type Move } from "../../lessons/format/move";
import type { Plain } from "../../lessons/judge/read-property";
import { addName, holds, valueOf, withNames, type Names } from "../../lessons/judge/judge";
import type { Command } from "../../worker/protocol/protocol";
import { currentScene, useCluster } from "../store/cluster-store";
import { fromSnapshot, type LiveScene } from "../store/fold";
import { run, send } from "../store/session";
import { answerOf, typeLine } from "./answers";

export const SECOND = 1_000_000;
/** Longest that a lesson waits for anything, in the cluster's time. */
export const PATIENCE = 20 * 60 * SECOND;

/** The scene as it is now, which does not change any more. */
export function sceneNow(): LiveScene {
  const scene = currentScene();
  if (scene === null) throw new Error("no cluster is on the stage yet");
  return fromSnapshot(scene).scene;
}

/**
 * Lets time pass until something is reached, as fast as it goes; or for no longer than `patience`.
 * @returns whether it was reached
 */
export async function passTime(
  patience: number,
  reached: () => boolean,
  wanted: () => boolean,
): Promise<boolean> {
  const now = (): number => useCluster.getState().clock.time;
  const end = now() + patience;
  // What comes soon is met soon, and what takes minutes is not looked at every moment.
  for (let stretch = SECOND / 2; wanted() && !reached(); stretch *= 1.2) {
    if (now() >= end) return false;
    await send({ t: "run-until", time: Math.floor(Math.min(end, now() + stretch)) });
  }
  return reached();
}

/** A move that did not do what the lesson wants of it. */
export type Mishap =
  /** `said`: what the terminal printed, or why the cluster refused. */
  | { readonly kind: "failed"; readonly move: string; readonly said: string }
  /** So long was waited for something that did not come. */
  | { readonly kind: "vain"; readonly condition: Condition; readonly now: Plain }
  /** Something was to get this name, and there was nothing. */
  | { readonly kind: "nameless"; readonly name: string };

/** How moves went: the names that are known afterwards, and what went wrong. */
export interface Outcome {
  readonly names: Names;
  readonly mishaps: readonly Mishap[];
}

/** Makes one move after the other, also after one that fails; stops where it is once `wanted` says no. */
export async function carryOut(
  moves: readonly Move[],
  known: Names,
  wanted: () => boolean,
  isShown = false,
): Promise<Outcome> {
  let names = known;
  const mishaps: Mishap[] = [];
  const sight = () => {
    const scene = sceneNow();
    return { begin: scene, scene, names, ask: (line: string) => answerOf(line, scene.time) };
  };
  for (const move of moves) {
    if (!wanted()) break;
    switch (move.kind) {
      case "typed": {
        const line = withNames(move.line, names);
        const { code, printed } = await typeLine(line, isShown);
        if (code !== 0) mishaps.push({ kind: "failed", move: line, said: printed });
        break;
      }
      case "done": {
        const text = withNames(move.text, names);
        const command = commandOf(text);
        const refused = command && (await refusalOf(command));
        if (refused !== undefined) mishaps.push({ kind: "failed", move: text, said: refused });
        break;
      }
      case "wait":
        await passTime(move.seconds * SECOND, () => false, wanted);
        break;
      case "until": {
        const { condition } = move;
        const isReached = await passTime(PATIENCE, () => holds(condition, sight()), wanted);
        if (!isReached && wanted())
          mishaps.push({ kind: "vain", condition, now: valueOf(condition.left, sight()) });
        break;
      }
      case "let": {
        const { value: from } = move;
        const value =
          from.kind === "line"
            ? (await typeLine(withNames(from.line, names))).printed
            : valueOf(from, sight());
        if (value === undefined) mishaps.push({ kind: "nameless", name: move.name });
        names = addName(names, move.name, value);
      }
    }
  }
  return { names, mishaps };
}

/** Why the cluster does not do it; undefined when it does. */
const refusalOf = (command: Command): Promise<string | undefined> =>
  run(command).then(
    () => undefined,
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  );
