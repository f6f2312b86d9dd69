/** The Loops view: etcd, the API server, and the reconcile loops around them. */
import type { ReactNode } from "react";
import { sceneOf, useCluster } from "../../store/cluster-store";
import { useFocusedWorkload } from "../../store/focused-workload";
import { Scaler } from "../panels/scaler";

export function Loops(): ReactNode {
  const id = useFocusedWorkload();
  const workload = useCluster((state) => sceneOf(state)?.workloads[id]);
  return <div className="view-tools">{workload && <Scaler workload={workload} />}</div>;
}
