/** Identifies user workloads by letter when there are several, since colours encode state. */
import { baseName } from "../../../../shared/text/path";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useSlide } from "../../core/session/slide";

/** Maps each workload id to the initial of its name. Further workloads with that initial are numbered: C, C2, C3. */
export function assignWorkloadLetters(ids: readonly string[]): ReadonlyMap<string, string> {
  const signs = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const id of ids.length > 1 ? ids : []) {
    const initial = baseName(id).charAt(0).toUpperCase();
    const count = (counts.get(initial) ?? 0) + 1;
    counts.set(initial, count);
    signs.set(id, count > 1 ? `${initial}${count}` : initial);
  }
  return signs;
}

/** A CronJob's pods have the letters of their Jobs. */
const hasLetter = (workload: WorkloadView | undefined): boolean => !workload?.system && !workload?.cron;

const cache = new WeakMap<readonly string[], ReadonlyMap<string, string>>();

/** Returns "" if the workload has no letter. */
export const useWorkloadLetter = (id: string): string =>
  useCluster((state) => {
    const { workloads } = listsOf(state);
    const signs =
      cache.get(workloads) ??
      assignWorkloadLetters(workloads.filter((one) => hasLetter(sceneOf(state)?.workloads[one])));
    cache.set(workloads, signs);
    return signs.get(id) ?? "";
  });

/** A slide has no legend for the letters, so a part that shows its name has none there. */
export function useLetterBesideName(id: string, hasName = true): string {
  const letter = useWorkloadLetter(id);
  return useSlide(({ slide }) => hasName && slide !== null) ? "" : letter;
}
