/** Button below the stage that repairs an injected fault. */
import type { ReactNode } from "react";
import { mendActions } from "../actions/fault-actions";
import { contextOf, perform } from "../actions/registry";
import type { Action } from "../actions/types";
import { Button, once } from "../components/button";
import { sceneOf, useCluster, type ClusterState } from "../store/cluster-store";

function offered(state: ClusterState): Action | undefined {
  const scene = sceneOf(state);
  return scene ? mendActions(scene)[0] : undefined;
}

export function MendOffer(): ReactNode {
  const label = useCluster((state) => offered(state)?.label(contextOf()));
  const mend = (): void => {
    const action = offered(useCluster.getState());
    if (action) perform(action);
  };
  return label && <Button onClick={once(mend)}>{label}</Button>;
}
