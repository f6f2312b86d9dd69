/** Starting points of a sequence. Ids derive from the history and trace, so they are the same on every device. */
import type { Cluster } from "../../cluster/cluster";
import { SECOND } from "../../machine/kernel/time";
import type { Fact } from "../../machine/kernel/trace";
import { captionOf } from "../narration/captions";
import type { UserAction } from "../narration/user-actions";
import { isLoopFact } from "./faults";
import { labelOf } from "./labels";
import { label } from "./step";
import type { Root } from "./types";
import { isDecision } from "./writes";

/** A user action and its index in the history. */
export interface Action {
  readonly at: number;
  readonly deed: UserAction;
  readonly done: number;
}

/** A fact this long after its cause is considered timer-driven. */
const TIMER_DRIVEN_DELAY = 10 * SECOND;

/** Builds a fact's root. Facts get odd root IDs, and actions get even ones. */
const rootOfFact = (fact: Fact): Root => ({
  id: 2 * fact.id + 1,
  at: fact.at,
  label: labelOf(fact),
  told: captionOf(fact),
});

/** Lists the possible roots of a sequence, oldest first. */
export function rootsOf(
  { kernel: { trace }, openedAt }: Cluster,
  facts: readonly Fact[],
  actions: readonly Action[],
): Root[] {
  const timed = facts.filter((fact) => {
    if (
      fact.at <= openedAt ||
      (fact.kind !== "object" && fact.kind !== "raft-leader" && fact.kind !== "process-exit")
    )
      return false;
    if (!isLoopFact(fact) && fact.at - (trace.fact(fact.cause)?.at ?? -Infinity) < TIMER_DRIVEN_DELAY)
      return false;
    return fact.kind === "object" ? isDecision(fact) : captionOf(fact) !== undefined;
  });
  const done = actions.map(({ at, deed, done }): Root => ({ id: 2 * done, at, deed, label: label("told") }));
  return [...done, ...timed.map(rootOfFact)].sort((a, b) => a.at - b.at);
}

/** Returns undefined if the trace has dropped the fact. Each history entry emits exactly one command fact. */
export function factOfRoot({ kernel: { trace }, history }: Cluster, id: number): Fact | undefined {
  if (id % 2 === 1) return trace.fact((id - 1) / 2);
  const commands = trace.factsAfter(0).filter(({ kind }) => kind === "command");
  return commands[commands.length - history.entries.length + id / 2];
}
