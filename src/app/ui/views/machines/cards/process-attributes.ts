/** Display name and DOM attributes of a process, shared by all stages. */
import { clsx } from "clsx";
import type { ProcessView } from "../../../../worker/protocol/protocol";
import { text } from "../../../../i18n/text";
import { detailText } from "../../../../i18n/views";
import { entityMark } from "../../selection/entity";

export function processDisplayName(process: string): string {
  const names: Readonly<Record<string, string>> = text.stage.parts;
  return names[process] ?? process;
}

/** True if the process has exited or is frozen. */
export const isStopped = ({ alive, frozen }: ProcessView): boolean => frozen ?? !alive;

/** The state between a Stop or Start and its effect, or "". */
export function transitionText(process: ProcessView | undefined): string {
  if (process?.stopping) return text.stage.stopping;
  return process?.starting && !process.waitsFor ? text.stage.starting : "";
}

export function processStateText(process: ProcessView, dead: boolean): string {
  if (process.stopping) return text.stage.stopping;
  if (dead && process.waitsFor) return text.stage.needs(processDisplayName(process.waitsFor));
  if (dead && process.starting) return text.stage.starting;
  if (dead && process.stopped) return text.stage.notStarted;
  if (dead) return process.frozen ? text.stage.frozen : text.stage.down;
  if (process.role === "learner") return text.masters.learner;
  if (process.role === "leading") return text.stage.leading;
  return process.role === "standby" ? text.stage.standby : detailText(process);
}

function inactiveClass({ frozen, stopped, starting }: ProcessView): string {
  if (stopped) return "vacant";
  if (starting) return "launching";
  return frozen ? "frozen" : "dead";
}

export function processAttributes(
  process: ProcessView,
  dead: boolean,
  selected: boolean,
): Record<string, string> {
  const state = processStateText(process, dead);
  return {
    className: clsx(
      "proc",
      process.role === "standby" && !dead && "standby",
      dead ? inactiveClass(process) : process.stopping && "launching",
      selected && "selected",
    ),
    "data-entity": entityMark("process", process.id),
    "data-process": process.id,
    "data-actual": process.frozen ? "frozen" : process.alive ? "on" : "off",
    "data-role": process.role,
    "aria-label": [process.id, state].filter(Boolean).join(", "),
    title: [process.name, state].filter(Boolean).join(" · "),
  };
}

/** Replaces the attributes that name one instance, on a box that stands for all of them. */
export function summaryAttributes(process: ProcessView, dead: boolean): Record<string, string> {
  const label = dead ? `${process.name}, ${processStateText(process, dead)}` : process.name;
  return { "data-summary-of": process.name, "aria-label": label, title: label };
}
