/** An autoscaled pod's CPU usage: a bar, with a tick at the autoscaler's target. */
import type { ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { PodView } from "../../../../worker/protocol/protocol";
import { styleVars } from "../../../core/components/style-vars";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import "./pod-cpu.css";

export function PodCpu({ pod: { uid, workload } }: { readonly pod: PodView }): ReactNode {
  const autoscaler = useCluster((state) => sceneOf(state)?.workloads[workload]?.autoscaler);
  const [usage, target] = [autoscaler?.podCpu?.[uid], autoscaler?.cpu?.target];
  if (usage === undefined || target === undefined) return null;
  return (
    <i
      className="pod-cpu own-surface"
      role="img"
      aria-label={text.ledger.cpu(usage, target)}
      data-pod-cpu={usage}
      data-over={usage > target || undefined}
      // The tick is in the middle.
      style={styleVars({ "--usage": `${Math.min(100, (50 * usage) / target)}%` })}
    />
  );
}
