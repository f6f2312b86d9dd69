import { COMPONENTS, isComponent } from "../../../shared/contracts/components";
import { canStartAndStop } from "../../../shared/contracts/start-stop";
import type { Cluster } from "../../../cluster/cluster";
import { missingStarts } from "../../../cluster/start-stop/start-order";
import type { Rng } from "../../../machine/kernel/rng";
import { machinesOf } from "./actions";

/** Starts a random stopped component, or one time in four stops one. Rejected commands are ignored. */
export function startOrStopRandomly(cluster: Cluster, rng: Rng): void {
  const starts = missingStarts(cluster);
  if (starts.length > 0 && rng.below(4) > 0) {
    cluster.apply(rng.pick(starts));
    return;
  }
  const { name, kind } = rng.pick(machinesOf(cluster));
  const components = Object.keys(COMPONENTS)
    .filter(isComponent)
    .filter((one) => canStartAndStop(kind, one));
  cluster.apply({ type: "stop-component", host: name, component: rng.pick(components) });
}
