import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import type { CaptionView } from "../../../../scene/model/captions";
import { useHighlight } from "../selection/use-highlight";
import { sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";

/** How long a ReplicaSet shows its previous replica count (µs). */
const PREVIOUS_COUNT_DURATION = 1e6;

function justScaled(state: ClusterState): readonly CaptionView[] {
  const { story, looking } = state;
  const time = looking?.time ?? sceneOf(state)?.time ?? 0;
  const since = story.slice(story.findLastIndex(({ at }) => at < time - PREVIOUS_COUNT_DURATION) + 1);
  return since.filter(({ key, at }) => key === "replicaset-scaled" && at <= time);
}

/** The captions highlighted in the machines view, plus recent rollout steps, of which only the first are narrated. */
export function useHighlightedCaptions(): readonly CaptionView[] {
  const lit = useHighlight();
  const scaled = useCluster(useShallow(justScaled));
  return useMemo(
    () => [...(lit?.captions ?? []).filter((one) => one.key !== undefined), ...scaled],
    [lit, scaled],
  );
}
