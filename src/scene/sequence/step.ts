import type { Message } from "../../machine/kernel/message";
import type { Fact } from "../../machine/kernel/trace";
import type { Participant } from "./lanes";
import type { Label, LabelKey, RowContent } from "./types";

/** A row before grouping, with its trace data. */
export interface Step extends RowContent {
  readonly from?: Participant;
  readonly to?: Participant;
  /** The step's fact. For a watch event, the write that it delivered. */
  readonly fact?: Fact;
  readonly message?: Message | undefined;
  /** The nearest earlier step in this step's causal chain. */
  readonly cause?: Step | undefined;
}

export const label = (key: LabelKey, name = "", value: string | number = ""): Label => ({
  key,
  name,
  value: String(value),
});

/** Stable sort by time. */
export const inOrder = (steps: readonly Step[]): Step[] => steps.toSorted((a, b) => a.at - b.at);
