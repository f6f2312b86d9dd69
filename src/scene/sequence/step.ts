import type { Message } from "../../sim/kernel/message";
import type { Fact } from "../../sim/kernel/trace";
import type { Party } from "./lanes";
import type { Label, LabelKey, RowContent } from "./types";

/** A row before those that are alike are folded, with what the trace has of it. */
export interface Step extends RowContent {
  readonly from?: Party;
  readonly to?: Party;
  /** The fact that it is; of a watch, the write that was heard of. */
  readonly fact?: Fact;
  readonly message?: Message | undefined;
  /** The nearest step among its causes. */
  readonly cause?: Step | undefined;
}

export const label = (key: LabelKey, name = "", value: string | number = ""): Label => ({
  key,
  name,
  value: String(value),
});

/** By time; those of one instant keep their order. */
export const inOrder = (steps: readonly Step[]): Step[] => steps.toSorted((a, b) => a.at - b.at);
