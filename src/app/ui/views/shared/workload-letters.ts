/** Identifies user workloads by letter when there are several, since colours encode state. */
import { baseName } from "../../../../shared/text/path";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

/** Maps each workload id to the first free letter of its name. Uses numbers once the alphabet runs out. */
export function assignWorkloadLetters(ids: readonly string[]): ReadonlyMap<string, string> {
  const signs = new Map<string, string>();
  const taken = new Set<string>();
  // Assign initials first, so no workload loses its initial to another's second letter.
  for (const isFirst of ids.length > 1 ? [true, false] : [])
    for (const id of ids) {
      const letters = `${baseName(id).toUpperCase()}${ALPHABET}`.match(/[A-Z]/g) ?? [];
      const free = letters.slice(0, isFirst ? 1 : undefined).find((letter) => !taken.has(letter));
      if (signs.has(id) || (isFirst && free === undefined)) continue;
      const sign = free ?? String(taken.size - ALPHABET.length + 1);
      signs.set(id, sign);
      taken.add(sign);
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
