/** Turns a slide's moves into timed commands. Nothing is simulated: replaying them is what runs the slide. */
import { scenarioShellCommand } from "../../../engine/scenarios/questions";
import { assertDefined } from "../../../shared/assert";
import type { HistoryEntry } from "../../worker/protocol/protocol";
import { commandOf, type Move } from "../format/move";
import type { LectureSlide } from "./lecture";

/** The virtual time (µs) at which the setup begins. If a cluster boots for longer, its setup must wait first. */
const BOOT_TIME = 33_100_000;
const SECOND = 1_000_000;

export interface Timeline {
  readonly entries: readonly HistoryEntry[];
  /** The number of commands, and the time, after the setup. */
  readonly start: { readonly done: number; readonly time: number };
  readonly end: number;
}

export function timelineOf({ moves }: LectureSlide): Timeline {
  const entries: HistoryEntry[] = [];
  let time = BOOT_TIME;
  const add = (move: Move, marks?: { readonly setup: true }): void => {
    if (move.kind === "wait") return void (time += move.seconds * SECOND);
    const command = assertDefined(
      move.kind === "typed"
        ? scenarioShellCommand(move.line)
        : move.kind === "done"
          ? commandOf(move.text)
          : undefined,
      "a slide's moves must not read the cluster",
    );
    const id = `lecture-${entries.length}`;
    entries.push({ at: time, command: { ...command, ...("id" in command && { id }), ...marks } });
  };
  for (const move of moves.setup) add(move, { setup: true });
  const start = { done: entries.length, time };
  // Views query the cluster by time alone, so the opening must precede the first action.
  time += 1;
  for (const move of moves.played) add(move);
  return { entries, start, end: time };
}
