/** Reads what a learner's commands did from kubectl's events, so that no verdict depends on how a line is spelled. */
import type { CommandOutcome } from "../../../shared/contracts/command-outcome";
import type { KubectlEvent, RecordedKubectlEvent } from "../../../shared/contracts/kubectl-event";
import { isMouseSession } from "../../../shared/contracts/shell-sessions";
import type { Command, HistoryEntry } from "../../worker/protocol/protocol";

export interface LearnerCommand {
  /** The index and time of its history entry. */
  readonly entry: number;
  readonly at: number;
  readonly command: Command;
  readonly events: readonly KubectlEvent[];
  /** Undefined while the command runs. */
  readonly code: number | undefined;
}

/** A cluster's history, and what became of its commands. */
export interface CommandLog {
  readonly history: readonly HistoryEntry[];
  readonly outcomes: readonly CommandOutcome[];
  readonly kubectlEvents: readonly RecordedKubectlEvent[];
}

/** The commands from the history entry `first` on, as far as they had run at `time`. Hidden lines are left out. */
export function learnerCommands(
  { history, outcomes, kubectlEvents }: CommandLog,
  first: number,
  time: number,
): readonly LearnerCommand[] {
  const isInRange = ({ entry, at }: Pick<CommandOutcome, "entry" | "at">): boolean =>
    entry >= first && at <= time;
  const codes = new Map(outcomes.filter(isInRange).map(({ entry, code }) => [entry, code]));
  const recent = kubectlEvents.filter(isInRange);
  return history.slice(first).flatMap(({ at, command }, i) => {
    if (at > time || (command.type === "shell" && command.hidden)) return [];
    const entry = first + i;
    return {
      entry,
      at,
      command,
      events: recent.filter((one) => one.entry === entry),
      code: codes.get(entry),
    };
  });
}

/** A command that exits with 0 without doing its work. A dry run may still feed a pipe or a file. */
const HELP_OR_DRY_RUN = /\s--(?:help|dry-run(?!=none))\b[^|>;&\n]*$/;

export const hasSucceeded = ({ command, events, code }: LearnerCommand): boolean =>
  code === 0 &&
  !(events.length > 0 && events.every((event) => event.type === "start" && event.isHelp)) &&
  !(command.type === "shell" && HELP_OR_DRY_RUN.test(command.line));

export const isFromTerminal = ({ command }: LearnerCommand): boolean =>
  command.type === "shell" && !isMouseSession(command.session);

/** `k -n shop get po` is spelled `kubectl get po --namespace=shop`, and its request `kubectl get pods`. */
function spellingOf(event: KubectlEvent): string {
  const words = event.type === "start" ? event.args : [event.resource, event.name, ...event.fields];
  return ["kubectl", event.command, ...words].filter((word) => word !== "").join(" ");
}

/** @param addsSpellings whether each line is followed by the standard spellings of its kubectl commands */
export const commandLines = (commands: readonly LearnerCommand[], addsSpellings = false): string =>
  commands
    .flatMap(({ command, events }) =>
      command.type === "shell"
        ? [command.line.replaceAll(/\s+/g, " "), ...(addsSpellings ? events.map(spellingOf) : [])]
        : [],
    )
    .join("\n");

const isScaleRequest = (command: Command): boolean =>
  command.type === "http" && command.request.method !== "GET" && /\/scale(?:\?|$)/.test(command.request.path);

/** kubectl on another machine reports no events. */
const isRemoteScale = (command: Command): boolean =>
  command.type === "shell" && /^\s*ssh\s.*\sscale\s/.test(command.line);

const writesScale = (event: KubectlEvent): boolean =>
  event.type === "request" && event.subresource === "scale" && event.verb !== "get";

/** `kubectl scale` is an attempt even if it fails before its write. */
export const scaleAttempts = ({ command, events }: LearnerCommand): number =>
  Number(isScaleRequest(command) || isRemoteScale(command)) +
  events.filter((event) => (event.command === "scale" ? event.type === "start" : writesScale(event))).length;

export const successfulScalings = ({ command, events, code }: LearnerCommand): number =>
  Number(code === 0 && (isScaleRequest(command) || isRemoteScale(command))) +
  events.filter((event) => writesScale(event) && event.type === "request" && event.succeeded).length;

/** The program of a line and its subcommand, such as `kubectl get`. A line that runs kubectl has one for each run. */
export function programsOf({ command, events }: LearnerCommand): readonly string[] {
  const started = events.flatMap((event) => (event.type === "start" ? event.command.split(" ", 1) : []));
  const typed = command.type === "shell" ? [command.line.trim().split(/\s+/, 2).join(" ")] : [];
  return [...started.map((name) => `kubectl ${name}`), ...typed];
}
