/** What each component gives, so that it can be looked into. */
import type { Cluster } from "../../sim/cluster/cluster";
import type { Process } from "../../sim/kernel/process";
import type { Round } from "../../sim/kernel/round";
import type { RoundHead } from "./round-types";

export interface Visit {
  readonly cluster: Cluster;
  readonly host: string;
  /** Name of the process whose rounds these are. */
  readonly name: string;
  /** For what stands beside the round. undefined if it does not run, or if an earlier time is shown. */
  readonly process: Process | undefined;
  readonly loop: string;
  readonly detail: string;
  /** The time that is shown. */
  readonly time: number;
  /** The round that is shown. */
  readonly round: Round | undefined;
  /** Those of its loop that had begun by then, the oldest first. Quiet ones have ids below 0. */
  readonly rounds: readonly Round[];
}

export interface Reader<Picture> {
  /** Did the round do or refuse something? Others are listed, but not shown unless they are asked for. */
  readonly matters: (round: Round) => boolean;
  /** It matters, and yet who follows an action is not led there. */
  readonly isAside?: (round: Round) => boolean;
  /** The loop that is shown while no action has woken another. */
  readonly firstLoop?: (name: string) => string;
  /** The loops that a process of this name has, if it has several. */
  readonly loops?: (name: string) => readonly string[];
  /** All machines take part in each round. */
  readonly isShared?: boolean;
  readonly picture: (visit: Visit) => Picture;
}

export function headOf({ id, at, subject, endedAt, process }: Round): RoundHead {
  return { id, at, subject, state: endedAt !== undefined ? "ended" : process.alive ? "open" : "broken" };
}
