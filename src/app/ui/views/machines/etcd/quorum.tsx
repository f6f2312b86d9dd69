/** etcd's quorum: a meter on the large map, and a sentence elsewhere. */
import { use, type ReactNode } from "react";
import { text } from "../../../../i18n/text";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useHidesMasters } from "../../../core/settings/map-details";
import { QuorumMeter } from "../../shared/masters/meter";
import { useVoterCount } from "../../shared/quorum";
import { useTruth } from "../../shared/use-scene";
import { MastersContext } from "./masters-context";

export function Quorum(): ReactNode {
  const voters = useVoterCount();
  const remaining = useCluster((state) => {
    const health = sceneOf(state)?.health;
    return health?.writes === "no-quorum" ? health.etcdUp : undefined;
  });
  const isHidden = useHidesMasters();
  const truth = useTruth();
  const meter = use(MastersContext)?.meter;
  if (voters === 0 || (isHidden && !(truth && remaining !== undefined))) return null;
  if (meter)
    return (
      <div className="contents" data-quorum data-lost={remaining !== undefined || undefined}>
        <QuorumMeter {...meter} isBrief />
      </div>
    );
  return (
    <span data-quorum data-lost={remaining !== undefined || undefined}>
      {remaining === undefined ? text.masters.quorum(voters) : text.masters.noQuorum(remaining, voters)}
    </span>
  );
}
