import type { Node } from "../../kubernetes/api/types";
import { blockedDrain, blockingBudget, waitingDrain } from "../problems/drains";
import type { Source } from "../source";
import { because, type Reason } from "./reasons";

/** The obstacles to a running drain of this node. They are not known for an earlier time. */
export function drainReasons({ cluster, standing }: Source, node: Node): Reason[] {
  if (!standing) return [];
  const [budget, wait] = [blockingBudget(cluster, node), waitingDrain(cluster, node)];
  const reasons = wait ? [because("drain-waits", wait)] : [];
  if (!budget) return reasons;
  const field = budget.spec.maxUnavailable === undefined ? "minAvailable" : "maxUnavailable";
  const values = { ...blockedDrain(node.metadata.name, budget), field, text: `${budget.spec[field] ?? ""}` };
  return [because("drain-blocked", values), ...reasons];
}
