/** The view draws each replicated component once, and one of its processes stands for it. */
import type { HostView, ProcessView } from "../../../worker/protocol/protocol";
import { listsOf, sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { entityMark } from "../../core/navigation/entity-mark";
import { useNavigation } from "../../core/navigation/navigation";
import { isStopped } from "../machines/cards/process-attributes";

export const mastersOf = (state: ClusterState): readonly HostView[] =>
  listsOf(state).masters.flatMap((id) => sceneOf(state)?.hosts[id] ?? []);

/** The leader, else an instance that runs or starts, else the first. */
export const useInstance = (component: string): ProcessView | undefined =>
  useCluster((state) => {
    const all = mastersOf(state).flatMap(({ processes }) =>
      processes.filter(({ name }) => name === component),
    );
    const running = all.filter((process) => !isStopped(process));
    return (
      running.find(({ role }) => role === "leading") ??
      running[0] ??
      all.find(({ starting }) => starting) ??
      all[0]
    );
  });

/** The selection's `data-entity` value, or "". */
export const useSelectedMark = (): string =>
  useNavigation(({ selected }) => (selected ? entityMark(selected.kind, selected.id) : ""));
