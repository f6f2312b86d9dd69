/** Where people have several workloads, each has a letter: colours stand for state. */
import { baseName } from "../../shared/path";
import { listsOf, sceneOf, useCluster } from "../store/cluster-store";

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

/** The first letter of its name that is free, by the workload's id. Past the alphabet they are counted. */
export function signsOf(ids: readonly string[]): ReadonlyMap<string, string> {
  const signs = new Map<string, string>();
  const taken = new Set<string>();
  // Initials first: nobody loses theirs to the second letter of another.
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

const known = new WeakMap<readonly string[], ReadonlyMap<string, string>>();

/** "" for a workload that has none. */
export const useWorkloadSign = (id: string): string =>
  useCluster((state) => {
    const { workloads } = listsOf(state);
    const signs =
      known.get(workloads) ?? signsOf(workloads.filter((one) => !sceneOf(state)?.workloads[one]?.system));
    known.set(workloads, signs);
    return signs.get(id) ?? "";
  });
