/** The commands that a figure takes from its parent page. */
import { modeChosen, preloadRequested } from "./figure-store";

export interface StepControls {
  readonly stepBy: (by: 1 | -1) => void;
  /** Shows the nearest step. The opening picture is 0. */
  readonly stepTo: (index: number) => void;
  readonly reset: () => void;
}

/** Runs the command in a message's data. A malformed message is ignored. */
export function runCommand(data: unknown, { stepBy, stepTo, reset }: StepControls): void {
  if (typeof data !== "object" || data === null || !("kubarium" in data)) return;
  const index = "index" in data ? data.index : undefined;
  const isIndex = typeof index === "number" && Number.isSafeInteger(index) && index >= 0;
  const commands = new Map<unknown, () => unknown>([
    ["next", () => stepBy(1)],
    ["previous", () => stepBy(-1)],
    ["step", () => isIndex && stepTo(index)],
    ["pause", () => modeChosen("paused")],
    ["play", () => modeChosen("playing")],
    ["reset", reset],
    ["preload", preloadRequested],
  ]);
  commands.get(data.kubarium)?.();
}
