/** A worker thread that executes fuzz runs. */
import { parentPort } from "node:worker_threads";
import type { HistoryEntry } from "../../cluster/commands";
import { sessionOf, writeSession } from "../../cluster/history/saved-session";
import { SECOND } from "../../kernel/time";
import { shrink } from "../swarm/shrink";
import { swarm, type SwarmRun } from "../swarm/swarm";

export interface FuzzJob {
  readonly seed: number;
  /** Promises whose breaking need not be made short any more. */
  readonly known: readonly string[];
}

export type FuzzMessage = { readonly seed: number } & (
  | {
      readonly kind: "lived";
      readonly problems: readonly string[];
      /** The first that was broken. */
      readonly promise: string;
      /** It is being made short. */
      readonly goesOn: boolean;
    }
  /** Shrinking progress: the number of actions left. */
  | { readonly kind: "shorter"; readonly deeds: number }
  | { readonly kind: "short"; readonly session: string; readonly story: readonly string[] }
);

export const problemsOf = ({ problems }: SwarmRun): string[] =>
  problems.slice(0, 5).map(({ promise, evidence, at }) => `${promise} (at ${at / SECOND} s): ${evidence}`);

function formatEntry({ at, command }: HistoryEntry): string {
  const what = command.type === "shell" ? `$ ${command.line}` : JSON.stringify(command);
  return `${(at / SECOND).toFixed(2).padStart(7)} s  ${what}`;
}

export function serve(): void {
  const main = parentPort;
  if (main === null) throw new Error("this is no thread of another program");
  const answer = (what: FuzzMessage): void => main.postMessage(what);
  main.on("message", ({ seed, known }: FuzzJob) => {
    const life = swarm(seed);
    const promise = life.problems[0]?.promise ?? "";
    const goesOn = promise !== "" && !known.includes(promise);
    answer({ kind: "lived", seed, problems: problemsOf(life), promise, goesOn });
    if (!goesOn) return;
    const short = shrink(life, (deeds) => answer({ kind: "shorter", seed, deeds }));
    const { history, kernel, config } = short.cluster;
    const { masters, workers } = config;
    const story = [
      `masters: ${masters}, workers: ${workers}`,
      ...short.deeds.map(formatEntry),
      ...problemsOf(short),
    ];
    answer({ kind: "short", seed, session: writeSession(sessionOf(history, kernel.now)), story });
  });
}
