/** What each machine has to find room for, from the pods that it has and from what is told. */
import { isOfSystem } from "../../shared/system-namespace";
import type { PodView } from "../../worker/protocol/protocol";
import type { PodNeeds } from "./layout/pod-places";
import { isAbnormal } from "./pod-level";

interface Attention {
  /** Uids of pods, and ids of workloads, that are told of or selected. */
  readonly told: readonly string[];
  readonly truth: boolean;
  /** Somebody has opened the mark of the system's pods. */
  readonly unfolded: boolean;
}

/** The system's pods open when they are told of, selected or in trouble. */
export function podNeeds(
  pods: readonly PodView[],
  { told, truth, unfolded }: Attention,
): Pick<PodNeeds, "folded" | "opened" | "named"> {
  const [folded, opened, named]: [number[], number[], number[]] = [[], [], []];
  for (const pod of pods) {
    const isTold = told.includes(pod.uid);
    if (isTold) named.push(pod.slot);
    if (!isOfSystem(pod)) continue;
    (unfolded || isTold || told.includes(pod.workload) || isAbnormal(pod, truth) ? opened : folded).push(
      pod.slot,
    );
  }
  return { folded, opened, named };
}

/** Letters that the names of people's pods need. One long name among many short ones is cut. */
export function lettersOf(pods: readonly PodView[]): number {
  const own = pods.filter((pod) => !isOfSystem(pod));
  const lengths = (own.length > 0 ? own : pods)
    .map(({ shortName }) => shortName.length)
    .toSorted((a, b) => a - b);
  return lengths[Math.floor(lengths.length * 0.8)] ?? 0;
}
