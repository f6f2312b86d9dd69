import { pinPresent } from "../../playback/time-navigation";
import { useCluster } from "../../scene/cluster-store";
import { currentRecording } from "../../scene/displayed-scene";

/** Replaces a slide's frames, but stays at its step, since their end may give an answer away. */
export function keepingStep(replace: () => void): void {
  const { pinned } = useCluster.getState();
  replace();
  const beginning = currentRecording()?.beginning.time ?? Infinity;
  if (pinned?.cluster === "ahead" && pinned.time >= beginning) pinPresent(pinned, pinned.beat);
}
