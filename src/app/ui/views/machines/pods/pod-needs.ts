/** Derives each machine's pod layout requirements from its pods and the current caption. */
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import type { PodView } from "../../../../worker/protocol/protocol";
import { namespacePrefix, spansNamespaces } from "../../shared/kit/pod-namespaces";
import { isFilled, isGhost, lookOf } from "../../shared/kit/pod-state";
import { stateWidth, TILE, wordWidth } from "../../shared/kit/pod-tile";
import type { PodNeeds, PodStateNeed } from "../layout/pod-places";

/** An error keeps this width while its word alternates, as between Error and CrashLoopBackOff. */
const ERROR_WIDTH = wordWidth("CrashLoopBackOff") + TILE.across;

const hasFailed = (pod: PodView): boolean => pod.look === "crash" || isGhost(pod, true);

function stateNeed(pod: PodView): PodStateNeed {
  const isError = lookOf(pod, true) === "crash";
  const w = Math.max(stateWidth(pod, true), isError && pod.phase !== "Failed" ? ERROR_WIDTH : 0);
  return { slot: pod.slot, w, isError };
}

/** @param highlighted ids that are selected or mentioned in the caption */
export const podNeeds = (
  visible: readonly PodView[],
  highlighted: readonly string[],
): Pick<PodNeeds, "opened" | "named" | "states" | "used"> => ({
  opened: visible.filter(isInSystemNamespace).map(({ slot }) => slot),
  named: visible.filter(({ uid }) => highlighted.includes(uid)).map(({ slot }) => slot),
  states: visible.filter((pod) => !isFilled(pod, true)).map(stateNeed),
  used: visible.some(hasFailed)
    ? (visible.findLast((pod) => !isInSystemNamespace(pod))?.slot ?? -1) + 1
    : undefined,
});

/** Characters to reserve for user pod names: the 80th percentile, so a rare long name is truncated. */
export function podNameLength(pods: readonly PodView[]): number {
  const own = pods.filter((pod) => !isInSystemNamespace(pod));
  const hasPrefix = spansNamespaces([own]);
  const lengths = (own.length > 0 ? own : pods)
    .map(({ shortName, namespace }) => shortName.length + (hasPrefix ? namespacePrefix(namespace).length : 0))
    .toSorted((a, b) => a - b);
  return lengths[Math.floor(lengths.length * 0.8)] ?? 0;
}
