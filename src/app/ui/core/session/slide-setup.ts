import { useCluster } from "../scene/cluster-store";
import { useSlide } from "./slide";

/** The end of a slide's setup, which the class has not seen. Undefined outside slides, and for a kept still picture. */
export function endOfSetup(): number | undefined {
  const { pinned, clock } = useCluster.getState();
  if (!useSlide.getState().slide || (!pinned && !clock.marks.some(({ setup }) => setup))) return undefined;
  return clock.marks.find(({ setup }) => !setup)?.at ?? clock.time;
}
