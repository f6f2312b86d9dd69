/** The Services on a phone, one below the other. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { sceneOf, useCluster, type ClusterState } from "../../../core/scene/cluster-store";
import { useUi } from "../../../core/settings/ui-store";
import { NO_SERVICES, serviceRow, withEntry, type ServiceRow } from "../layout/service-places";
import { useSelectedOf } from "../../shared/use-scene";
import { MoreServices } from "../cards/more-services";
import { ServiceCard } from "../cards/service-card";

export function PhoneServices(): ReactNode {
  const selected = useSelectedOf("service");
  const request = useUi((state) => state.explained?.request);
  const rowOf = (state: ClusterState): ServiceRow => {
    const scene = sceneOf(state);
    const narrated = request?.shown ?? scene?.beat?.about ?? [];
    return scene ? serviceRow(withEntry(scene, request?.entry), selected, narrated) : NO_SERVICES;
  };
  const shown = useCluster(useShallow((state) => rowOf(state).cards.map(({ id }) => id)));
  const hidden = useCluster(useShallow((state) => rowOf(state).hidden));
  return (
    <>
      {shown.map((id) => (
        <ServiceCard key={id} id={id} />
      ))}
      {hidden.length > 0 && <MoreServices ids={hidden} />}
    </>
  );
}
