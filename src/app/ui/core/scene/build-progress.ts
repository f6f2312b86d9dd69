import { useShallow } from "zustand/react/shallow";
import { isComponent } from "../../../../shared/contracts/components";
import { canStartAndStop } from "../../../../shared/contracts/start-stop";
import { sceneOf, useCluster, type ClusterState } from "./cluster-store";

interface BuildProgress {
  readonly started: number;
  readonly total: number;
}

function buildProgressOf(state: ClusterState): BuildProgress | undefined {
  if (!state.config.empty) return undefined;
  let started = 0;
  let total = 0;
  for (const { kind, index, processes } of Object.values(sceneOf(state)?.hosts ?? {})) {
    for (const { name, stopped } of processes) {
      if (!isComponent(name) || !canStartAndStop(kind, name)) continue;
      // One Start covers kube-proxy on all nodes.
      if (name === "kube-proxy" && (kind !== "master" || index > 0)) continue;
      total++;
      if (!stopped) started++;
    }
  }
  return started < total ? { started, total } : undefined;
}

/**
 * Counts the started components of a cluster that began empty. Returns undefined for other clusters, and once all
 * components have started.
 */
export const useBuildProgress = (): BuildProgress | undefined => useCluster(useShallow(buildProgressOf));
