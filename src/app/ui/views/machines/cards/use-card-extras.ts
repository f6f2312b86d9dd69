import { useMemo } from "react";
import type { HostView } from "../../../../worker/protocol/protocol";
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import { useShowsCapacity } from "../../../core/settings/capacity";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useNavigation } from "../../../core/navigation/navigation";
import { useUi } from "../../../core/settings/ui-store";
import { useRejectedNodes } from "../../shared/verdicts";
import { EXTRAS, withExtras, type Extra } from "../layout/card-extras";
import type { StageLayout } from "../layout/layout";
import { useTruth } from "../../shared/use-scene";
import { outageOf } from "../../shared/kit/machine-state";
import { isStopped } from "./process-attributes";
import { isShared } from "../../../core/settings/map-details";

/** The rules of a running node are not updated while its kube-proxy is down, or the node is out of contact. */
function hasStaleRules({ powered, node, processes }: HostView): boolean {
  const isProxyDown = processes.some((process) => process.name === "kube-proxy" && isStopped(process));
  return powered && (isProxyDown || node?.reason === "NodeStatusUnknown");
}

const hasUnusualStatus = ({ node, operation, faults, diskSlowdown }: HostView): boolean =>
  node?.word !== "Ready" || !node.schedulable || (operation ?? faults ?? diskSlowdown) !== undefined;

/** Fits each card's optional parts into its plan. No card moves or changes its size. */
export function useCardExtras(layout: StageLayout): StageLayout {
  const truth = useTruth();
  const showsCapacity = useShowsCapacity();
  const rejected = useRejectedNodes();
  const isTraced = useUi((state) => state.explained?.request !== undefined);
  const selected = useNavigation((state) => state.selected?.id);
  // One string, so that the plans are rebuilt only when an extra comes or goes.
  const key = useCluster((state) => {
    const { empty, machines } = state.config;
    // The failure of the only machine leaves no control plane that could believe anything.
    const isOnly = isShared(state) && layout.plans.size === 1;
    const hasVersions = sceneOf(state)?.health.versions !== undefined;
    const extrasOf = (id: string): string => {
      const host = sceneOf(state)?.hosts[id];
      const isSelected = [id, `${id}/kube-proxy`, `${NODE_RULES}/${id}`].includes(selected ?? "");
      const outage = truth && host && outageOf(host, empty);
      const isShown: Record<Extra, boolean> = {
        // Without the bars, their row shows the size of a machine from the configuration.
        capacity: showsCapacity || machines !== undefined,
        chips: host?.node?.chips !== undefined,
        rejection: (host?.kind === "worker" || isShared(state)) && rejected.includes(id),
        // Heartbeats can also be missing for a reason that has no word, such as an expired certificate.
        notice: !isOnly && (Boolean(outage) || (truth && Boolean(host?.node?.timers.length))),
        status: Boolean(outage) || hasVersions || (host !== undefined && hasUnusualStatus(host)),
        covered: outage === "noPower",
        rules: isTraced || isSelected || (truth && !empty && host !== undefined && hasStaleRules(host)),
      };
      return EXTRAS.filter((extra) => isShown[extra]).join();
    };
    return [...layout.plans.keys()].map(extrasOf).join(" ");
  });
  return useMemo(() => {
    const shown = key.split(" ");
    const extrasAt = (at: number): Extra[] => EXTRAS.filter((extra) => shown[at]?.includes(extra));
    const plans = new Map([...layout.plans].map(([id, plan], at) => [id, withExtras(plan, extrasAt(at))]));
    return { ...layout, plans };
  }, [layout, key]);
}
