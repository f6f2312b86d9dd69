/** Note rows: the user action, and machine and process events. */
import type { Fact } from "../../machine/kernel/trace";
import { captionOf } from "../narration/captions";
import type { UserAction } from "../narration/user-actions";
import { labelOf } from "./labels";
import { YOU } from "./lanes";
import { label, type Step } from "./step";

export function noteOf(fact: Fact): Step | undefined {
  const { kind, at } = fact;
  if (kind === "object" || kind === "command" || kind === "backend") return undefined;
  const caption = captionOf(fact);
  // The lease write already shows a takeover.
  if (!caption || caption.key === "leases-taken") return undefined;
  return { kind: "note", at, label: labelOf(fact), told: caption, fact };
}

/** Prepends a note for an action that is not a request, replacing the notes for its immediate effects. */
export function withAction(
  steps: readonly Step[],
  fact: Fact,
  action: UserAction | undefined,
): readonly Step[] {
  if (!action || steps[0]?.from?.lane === YOU) return steps;
  const isSame = (step: Step): boolean => step.kind === "note" && step.at === fact.at;
  const same = steps.filter(isSame);
  const caption = same.length === 1 ? same[0]?.told : captionOf(fact);
  return [
    { kind: "note", at: fact.at, label: label("told"), deed: action, told: caption, fact },
    ...steps.filter((step) => !isSame(step)),
  ];
}
