import { compileLabelSelector, NOTHING, type Selector } from "../../api/requests/selector";
import type { PodDisruptionBudget } from "../../api/types";

/** A missing selector matches no pods; an empty one matches all. */
export function selectorOf(budget: PodDisruptionBudget): Selector {
  const { selector } = budget.spec;
  return selector === undefined ? NOTHING : compileLabelSelector(selector);
}
