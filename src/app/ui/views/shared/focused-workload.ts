/** The workload that the page follows. */
import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { focusOf, pastActionCount } from "./focus";
import { useNavigation } from "../../core/navigation/navigation";
import { preferred, useApplyFocus } from "./apply-focus";

/** The candidate that was last acted on, else the first; or "". */
export function useLastActedOn(candidates: readonly string[]): string {
  const scene = useCluster(sceneOf);
  const marks = useCluster((state) => state.clock.marks);
  const pastCount = useCluster((state) => pastActionCount(marks, sceneOf(state)?.time ?? 0));
  const story = useCluster((state) => state.story);
  return useMemo(
    () => (scene ? focusOf({ scene, candidates, marks: marks.slice(0, pastCount), story }) : ""),
    [scene, candidates, marks, pastCount, story],
  );
}

const hasReplicas = (workload: WorkloadView | undefined): workload is WorkloadView =>
  workload !== undefined && workload.kind !== "Job" && !workload.cron;

/**
 * Among the workloads with replicas: the selected one or the selected pod's, or the one with the worst problem after an
 * apply; else the one last acted on; or "".
 */
export function useFocusedWorkload(): string {
  const selectedId = useNavigation((state) => state.selected?.id ?? "");
  const selected = useCluster((state) => {
    const { workloads, pods } = sceneOf(state) ?? {};
    const ofPod = workloads?.[pods?.[selectedId]?.workload ?? ""];
    return [workloads?.[selectedId] ?? (ofPod?.system ? undefined : ofPod)].find(hasReplicas)?.id;
  });
  const candidates = useCluster(
    useShallow((state) =>
      listsOf(state).workloads.filter((id) => {
        const workload = sceneOf(state)?.workloads[id];
        return hasReplicas(workload) && !workload.system;
      }),
    ),
  );
  const unselected = useLastActedOn(candidates);
  return preferred(useApplyFocus().focus, candidates, selected) ?? unselected;
}

// Most visits apply nothing. If the code cannot be loaded, the views keep following the last action.
const unsubscribe = useCluster.subscribe((state) => {
  if (sceneOf(state)?.lastApply === undefined) return;
  unsubscribe();
  import("./follow-problems").then(({ followProblems }) => followProblems()).catch(() => undefined);
});
