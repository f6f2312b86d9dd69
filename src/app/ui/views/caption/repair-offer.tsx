/** Button below the stage that repairs an injected fault. */
import type { ReactNode } from "react";
import { recoveryActions } from "../../core/actions/fault-actions";
import { contextOf, perform } from "../../core/actions/registry";
import type { Action } from "../../core/actions/types";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";

function firstRepairAction(state: ClusterState): Action | undefined {
  const scene = sceneOf(state);
  return scene ? recoveryActions(scene)[0] : undefined;
}

export function RepairOffer(): ReactNode {
  const label = useCluster((state) => firstRepairAction(state)?.label(contextOf()));
  const repair = (): void => {
    const action = firstRepairAction(useCluster.getState());
    if (action) perform(action);
  };
  return (
    label && (
      <Button tone="filled" onClick={ignoreDoubleClick(repair)}>
        {label}
      </Button>
    )
  );
}
