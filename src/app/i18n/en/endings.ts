/** English conclusions of repaired faults, and what ends the wait of a drain or a deletion. */
import type { ProblemValues } from "../../../scene/model/problems";
import type { Recovery } from "../../../scene/narration/caption-messages";
import { joinSentences } from "../caption-lines";
import { nameList } from "../name-list";
import { plural } from "./plural";

const listed = nameList("and");
const was = (count: number): string => (count === 1 ? "was" : "were");

export function recoveredSentence({ machines, components, link, blockedWrites }: Recovery): string {
  if (blockedWrites) return "The control plane works again.";
  if (link) return `The link between ${link.from} and ${link.to} works again.`;
  const [only] = components;
  if (machines.length > 0)
    return `${listed(machines, "machines")} ${machines.length === 1 ? "has" : "have"} recovered.`;
  if (components.length > 1) return `${components.length} components have recovered.`;
  return only ? `${only.name} on ${only.host} has recovered.` : "The cluster has recovered.";
}

export function lossesText(values: Recovery): string {
  const { replacedPods = 0, movedPods, lostPods = 0, failedRequests = 0, keptPods, blockedWrites } = values;
  const failures = [
    ...(blockedWrites ? ["writes"] : []),
    ...(failedRequests > 0 ? [plural(failedRequests, "user request")] : []),
  ];
  return joinSentences(
    failures.length > 0 && `Meanwhile, ${failures.join(" and ")} failed.`,
    replacedPods > 0 && `${plural(replacedPods, "pod")} ${was(replacedPods)} replaced.`,
    movedPods !== undefined && "Pods do not move back.",
    lostPods > 0 && `${plural(lostPods, "pod")} without a controller ${was(lostPods)} lost.`,
    keptPods && "No pod was replaced.",
  );
}

export const deletionWait =
  "The pod stays Terminating until its kubelet confirms that it has stopped, or its Node is deleted.";

export const drainWait = ({ host, finalizers }: ProblemValues["drain-waits"]): string =>
  (finalizers
    ? `The wait ends when these finalizers are removed: ${finalizers.join(", ")}.`
    : `The wait ends when the kubelet on ${host} confirms that its pods have stopped.`) +
  " With --skip-wait-for-delete-timeout, a drain stops waiting, but removes no pod.";
