import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import type { CaptionView } from "../../../../scene/model/captions";
import { useHighlight } from "../selection/use-highlight";
import { useCluster } from "../../core/scene/cluster-store";
import { justScaled } from "./query";

/** The captions highlighted in the machines view, plus recent rollout steps, of which only the first are narrated. */
export function useHighlightedCaptions(): readonly CaptionView[] {
  const lit = useHighlight();
  const scaled = useCluster(useShallow(justScaled));
  return useMemo(
    () => [...(lit?.captions ?? []).filter((one) => one.key !== undefined), ...scaled],
    [lit, scaled],
  );
}
