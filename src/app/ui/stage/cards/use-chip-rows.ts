import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { sceneOf, useCluster } from "../../store/cluster-store";
import { withChipRow } from "../layout/card-plans";
import type { StageLayout } from "../layout/layout";

/** Adds a row for taints and labels to the plans of the workers that have any. No card moves or changes its size. */
export function useChipRows(layout: StageLayout): StageLayout {
  const hosts = useCluster(
    useShallow((state) => layout.workers.filter((id) => sceneOf(state)?.hosts[id]?.node?.chips)),
  );
  return useMemo(() => {
    if (hosts.length === 0) return layout;
    const plans = new Map(layout.plans);
    for (const [id, plan] of layout.plans) if (hosts.includes(id)) plans.set(id, withChipRow(plan));
    return { ...layout, plans };
  }, [layout, hosts]);
}
