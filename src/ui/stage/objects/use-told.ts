import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import type { CaptionView } from "../../../scene/types";
import { useLit } from "../use-lit";
import { sceneOf, useCluster, type ClusterState } from "../../store/cluster-store";

/** So long a ReplicaSet shows the number that it had before (µs). */
const STAYS = 1e6;

function justScaled(state: ClusterState): readonly CaptionView[] {
  const { story, looking } = state;
  const time = looking?.time ?? sceneOf(state)?.time ?? 0;
  const since = story.slice(story.findLastIndex(({ at }) => at < time - STAYS) + 1);
  return since.filter(({ key, at }) => key === "replicaset-scaled" && at <= time);
}

/** What is lit on the machines too, and the steps of a rollout, which no sentence tells. */
export function useTold(): readonly CaptionView[] {
  const lit = useLit();
  const scaled = useCluster(useShallow(justScaled));
  return useMemo(() => [...(lit?.captions ?? []), ...scaled], [lit, scaled]);
}
