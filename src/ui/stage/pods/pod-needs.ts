/** Derives each machine's pod layout requirements from its pods and the current caption. */
import { isInSystemNamespace } from "../../../shared/kubernetes/system-namespace";
import type { PodView } from "../../../worker/protocol/protocol";
import type { PodNeeds } from "../layout/pod-places";
import { isAbnormal } from "./pod-level";

interface PodFocus {
  /** Pod UIDs and workload ids that are selected or mentioned in the caption. */
  readonly told: readonly string[];
  readonly truth: boolean;
  /** The user has expanded the system pods. */
  readonly unfolded: boolean;
}

/** System pods expand when they are mentioned in the caption, selected or unhealthy. */
export function podNeeds(
  pods: readonly PodView[],
  { told, truth, unfolded }: PodFocus,
): Pick<PodNeeds, "folded" | "opened" | "named"> {
  const [folded, opened, named]: [number[], number[], number[]] = [[], [], []];
  for (const pod of pods) {
    const isHighlighted = told.includes(pod.uid);
    if (isHighlighted) named.push(pod.slot);
    if (!isInSystemNamespace(pod)) continue;
    (unfolded || isHighlighted || told.includes(pod.workload) || isAbnormal(pod, truth)
      ? opened
      : folded
    ).push(pod.slot);
  }
  return { folded, opened, named };
}

/** Characters to reserve for user pod names: the 80th percentile, so a rare long name is truncated. */
export function podNameLength(pods: readonly PodView[]): number {
  const own = pods.filter((pod) => !isInSystemNamespace(pod));
  const lengths = (own.length > 0 ? own : pods)
    .map(({ shortName }) => shortName.length)
    .toSorted((a, b) => a - b);
  return lengths[Math.floor(lengths.length * 0.8)] ?? 0;
}
