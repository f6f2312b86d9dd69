/** The one countdown of a failed machine: until its Node becomes NotReady, and then until its pods are evicted. */
import type { ReactNode } from "react";
import { isHeartbeatOverdue } from "../../../../../shared/contracts/heartbeat";
import { text } from "../../../../i18n/text";
import type { HostView } from "../../../../worker/protocol/protocol";
import { listsOf, sceneOf, useCluster, type ClusterState } from "../../../core/scene/cluster-store";
import { useVisiblePods } from "../../shared/pod-visibility";
import { useTruth } from "../../shared/use-scene";
import { TimerRing } from "./timer-ring";

/** An eviction needs a controller manager that can write. */
function canEvict(state: ClusterState): boolean {
  const scene = sceneOf(state);
  const isLed = (id: string): boolean =>
    scene?.hosts[id]?.processes.some(
      ({ name, role, alive }) => name === "kube-controller-manager" && alive && role === "leading",
    ) === true;
  return scene?.health.writes === "ok" && listsOf(state).masters.some(isLed);
}

/** @param isBrief there is room only for the event and the seconds */
export function HostTimer({
  host,
  isBrief,
}: {
  readonly host: HostView;
  readonly isBrief?: boolean;
}): ReactNode {
  const truth = useTruth();
  const { node } = host;
  const [grace] = node?.timers ?? [];
  const [eviction] = useVisiblePods(host.id)
    .flatMap(({ timers }) => timers.filter(({ name }) => name === "toleration"))
    .toSorted((a, b) => a.end - b.end);
  const timer = useCluster((state) => {
    if (eviction && canEvict(state)) return eviction;
    // The API shows a failure only through the heartbeats that it misses.
    return truth || (node && isHeartbeatOverdue(node, sceneOf(state)?.time ?? 0)) ? grace : undefined;
  });
  if (!timer) return null;
  const words = (isBrief ? text.stage.briefTimers : text.stage)[timer === grace ? "notReadyIn" : "eviction"];
  return (
    <span
      className="host-timer"
      data-brief={isBrief || undefined}
      data-countdown={timer === grace ? "not-ready" : "eviction"}
    >
      <TimerRing start={timer.start} end={timer.end} words={words} />
    </span>
  );
}
