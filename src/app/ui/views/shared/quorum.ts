import { sceneOf, useCluster } from "../../core/scene/cluster-store";

/** The number of voting etcd members. 0 in a twin, whose real etcd is unknown, and before etcd is started. */
export const useVoterCount = (): number =>
  useCluster((state) => {
    const { etcdUp = 0, etcdTotal = 0 } = sceneOf(state)?.health ?? {};
    return state.twin || (state.config.empty && etcdUp === 0) ? 0 : etcdTotal;
  });
