/** Card for a Service, or for the Ingress or Gateway in front of it. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { awaitsAddress, serviceStatusText } from "../../../../i18n/service-status";
import { text } from "../../../../i18n/text";
import { ComponentIcon } from "../../../core/components/component-icon";
import { linkReason, useBrokenLinks } from "../../../core/scene/broken-links";
import { currentScene, listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useUi } from "../../../core/settings/ui-store";
import { serviceLabel } from "../../../core/scene/user-services";
import { entityMark } from "../../selection/entity";
import { useSelected, useTruth } from "../../shared/use-scene";
import { areServicesOff } from "./hosted-parts";

export interface ServiceCardProps {
  readonly id: string;
  readonly isCompact?: boolean;
}

export function ServiceCard({ id, isCompact = false }: ServiceCardProps): ReactNode {
  const service = useCluster((state) => sceneOf(state)?.services[id]);
  // The label depends on the names of the other Services.
  useCluster((state) => listsOf(state).services);
  const selected = useSelected("service", id);
  // A traced request passes this card as the Service's load balancer. The Service itself is only rules on the nodes.
  const isEntry = useUi((state) => state.explained?.request?.entry === id);
  const broken = useBrokenLinks().find(({ subject }) => subject.kind === "service" && subject.id === id);
  const truth = useTruth();
  const isOff = useCluster((state) => {
    const scene = sceneOf(state);
    return truth && scene !== null && areServicesOff(scene);
  });
  if (!service) return null;
  const { namespace, name, type, backends, readyEndpoints, external } = service;
  const kind = backends ? type : "Service";
  const isEmpty = backends ? external.length === 0 : readyEndpoints === 0 && type !== "ExternalName";
  const isPending = !isEmpty && !broken && awaitsAddress(service);
  return (
    <button
      type="button"
      className={clsx(
        "service",
        selected && "selected",
        (isEmpty || broken) && !isEntry && "empty",
        isPending && "pending",
        isOff && "unpowered",
      )}
      title={`${kind} ${namespace}/${name}${broken ? `: ${linkReason(broken)}` : ""}`}
      data-entity={entityMark("service", id)}
      data-service={id}
      data-compact={isCompact || undefined}
    >
      {!isCompact && <ComponentIcon name="service" />}
      {isEntry ? (
        <>
          <span>{text.services.loadBalancer}</span>{" "}
          {!isCompact && (
            <b translate="no" className="mono">
              {external[0]}
            </b>
          )}
        </>
      ) : (
        <>
          <span className={clsx(isCompact && !backends && "sr-only")}>{kind}</span>{" "}
          <b translate="no" className="mono">
            {serviceLabel(currentScene()?.services ?? {}, service, currentScene()?.problems)}
          </b>{" "}
          {isOff && <span className="sr-only">{text.stage.noPower}</span>}
          {!backends && !isOff && <span className="service-status">{serviceStatusText(service)}</span>}
        </>
      )}
    </button>
  );
}
