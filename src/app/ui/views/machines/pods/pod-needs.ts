/** Derives each machine's pod layout requirements from its pods and the current caption. */
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import type { PodView } from "../../../../worker/protocol/protocol";
import { namespacePrefix, spansNamespaces } from "../../shared/kit/pod-namespaces";
import type { PodNeeds } from "../layout/pod-places";

/** @param highlighted ids that are selected or mentioned in the caption */
export const podNeeds = (
  visible: readonly PodView[],
  highlighted: readonly string[],
): Pick<PodNeeds, "opened" | "named"> => ({
  opened: visible.filter(isInSystemNamespace).map(({ slot }) => slot),
  named: visible.filter(({ uid }) => highlighted.includes(uid)).map(({ slot }) => slot),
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
