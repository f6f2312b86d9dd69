import { useCluster } from "../scene/cluster-store";
import { useSlide } from "./slide";

/** The end of a slide's setup, which the class has not seen. Undefined outside slides, and for a kept still picture. */
export function endOfSetup(
  { pinned, clock } = useCluster.getState(),
  slide = useSlide.getState().slide,
): number | undefined {
  if (!slide || (!pinned && !clock.marks.some(({ setup }) => setup))) return undefined;
  return clock.marks.find(({ setup }) => !setup)?.at ?? clock.time;
}
