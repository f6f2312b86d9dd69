/** Finds a condition whose author probably means Kubernetes' Ready, which `believed` reads, but wrote `ready`. */
import type { Condition } from "../../../lessons/format/condition";
import { holds, valueOf, type CheckContext } from "../../../lessons/judge/check-evaluator";

/** True if the condition holds only because it counts pods that run, but are not reported as Ready. */
export function countsUnreadyPods(condition: Condition, context: CheckContext): boolean {
  const { left } = condition;
  if (left.kind !== "read" || left.property !== "ready") return false;
  const subjects = left.subjects.filter((subject) => subject === "workload" || subject === "pod");
  const [actual, reported] = [left, { ...left, subjects, property: "believed" }];
  const holdsFor = (value: typeof left): boolean => holds({ ...condition, left: value }, context);
  return (
    Number(valueOf(reported, context)) < Number(valueOf(actual, context)) &&
    holdsFor(actual) &&
    !holdsFor(reported)
  );
}
