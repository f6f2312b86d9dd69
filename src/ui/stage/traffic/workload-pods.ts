/** Looks up a workload's pods in the displayed scene. */
import type { PodView } from "../../../scene/model/pods";
import { groupBy } from "../../../shared/data/group-by";
import { compareText } from "../../../shared/text/compare";

type Pods = Readonly<Record<string, PodView>>;

const indexes = new WeakMap<Pods, ReadonlyMap<string, readonly PodView[]>>();

export const isServing = (pod: PodView): boolean =>
  pod.look === "ready" && pod.actual === "ready" && !pod.unresponsive;

/** Sorted by name. */
export function podsOfWorkload(pods: Pods | undefined, id: string): readonly PodView[] {
  if (pods === undefined) return [];
  const index =
    indexes.get(pods) ??
    groupBy(
      Object.values(pods).sort((a, b) => compareText(a.name, b.name)),
      ({ workload }) => workload,
    );
  indexes.set(pods, index);
  return index.get(id) ?? [];
}
