/** Runs a step's command on a copy of the slide's cluster, so that reading does not change the slide's own run. */
import { create } from "zustand";
import { problemText } from "../../../i18n/format-problems";
import { moveMessages } from "../../../i18n/moves";
import { isReadOnly, READ_ONLY_COMMANDS } from "../../../lessons/format/read-only";
import { createTaskQueue } from "../scheduling/task-queue";
import type { Moment, MomentRecording } from "../session/moment";
import { BackgroundCluster } from "./background-cluster";

export interface TimedCommand {
  readonly time: number;
  readonly line: string;
}

/** A class receives the output with each step. Longer output ends with an ellipsis. */
const MAX_OUTPUT_CHARS = 32_000;

/** By session, and then by time and line. */
const outputs = new Map<string, Map<string, string>>();
/** The entries that hold the error of a failed load, which the next request tries again. */
const failed = new Set<string>();
/** Changes whenever an output arrives. */
export const useOutputCount = create<number>()(() => 0);

const keyOf = ({ time, line }: TimedCommand): string => `${time} ${line}`;

export const knownOutput = ({ session, recording }: Moment, command: TimedCommand): string | null =>
  recording?.outputs?.[keyOf(command)] ?? outputs.get(session)?.get(keyOf(command)) ?? null;

/** The outputs for a recording. Undefined if one is missing or has failed. */
export function recordedOutputs(
  moment: Moment,
  commands: readonly TimedCommand[],
): MomentRecording["outputs"] {
  const found: Record<string, string> = {};
  for (const command of commands.filter(({ line }) => isReadOnly(line))) {
    const output = knownOutput(moment, command);
    if (output === null || failed.has(keyOf(command))) return undefined;
    found[keyOf(command)] = output;
  }
  return found;
}

async function outputAt(
  cluster: BackgroundCluster,
  text: string,
  { time, line }: TimedCommand,
): Promise<string> {
  // A JSON file's command has not passed the parser, and a variable's value is part of the line.
  if (!isReadOnly(line))
    return problemText({ line: 0, key: "not-read-only", values: { text: line, known: READ_ONLY_COMMANDS } });
  await cluster.client.send({ t: "open", text, until: time, withStandby: false });
  if (cluster.hasRefusedCode) return moveMessages().needsConsent;
  const { printed } = await cluster.typeLine(line, { hidden: true });
  return printed.length > MAX_OUTPUT_CHARS ? `${printed.slice(0, MAX_OUTPUT_CHARS)}\n…` : printed;
}

const queue = createTaskQueue();

/** Runs the commands whose output is not known yet, in order, for as long as they are needed. Never rejects. */
export function loadOutputs(
  moment: Moment,
  commands: readonly TimedCommand[],
  isNeeded: () => boolean,
): Promise<void> {
  const { session, origin } = moment;
  return queue(async () => {
    let cluster: BackgroundCluster | undefined;
    for (const command of commands) {
      if (!isNeeded() || (knownOutput(moment, command) !== null && !failed.delete(keyOf(command)))) continue;
      cluster ??= new BackgroundCluster(origin === "external");
      const output = await outputAt(cluster, session, command).catch((error: unknown) => {
        failed.add(keyOf(command));
        return error instanceof Error ? error.message : String(error);
      });
      outputs.set(session, (outputs.get(session) ?? new Map<string, string>()).set(keyOf(command), output));
      useOutputCount.setState((count) => count + 1, true);
    }
    cluster?.client.close();
  });
}
