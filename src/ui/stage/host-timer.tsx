/** What a worker's card counts down: until its pods are evicted, or else until its lease has run out. */
import type { ReactNode } from "react";
import type { HostView, TimerView } from "../../worker/protocol/protocol";
import { text } from "../i18n/text";
import { TimerRing } from "./timer-ring";
import { usePodsOf } from "./use-scene";

/** Below this share of its lease a node is late: it renews every quarter of it. */
const LATE_BELOW = 0.7;

/** The lease of its node, which the kubelet renews. */
export function LeaseRing({
  host: { node },
  said,
}: {
  readonly host: HostView;
  readonly said: boolean;
}): ReactNode {
  if (!node || node.leaseDuration === 0) return null;
  const end = node.leaseRenewed + node.leaseDuration;
  return (
    <TimerRing
      start={node.leaseRenewed}
      end={end}
      lateBelow={LATE_BELOW}
      {...(said && { words: text.stage.lease })}
    />
  );
}

export function HostTimer({ host }: { readonly host: HostView }): ReactNode {
  const tolerations = usePodsOf(host.id).flatMap(({ timers }) => timers.filter(isToleration));
  const next = tolerations.toSorted((a, b) => a.end - b.end)[0];
  return next ? (
    <TimerRing {...next} lateBelow={1.01} words={text.stage.eviction} />
  ) : (
    <LeaseRing host={host} said />
  );
}

const isToleration = ({ name }: TimerView): boolean => name === "toleration";
