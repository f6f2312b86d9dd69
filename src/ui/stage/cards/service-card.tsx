/** Card for a Service on the user traffic path, or for the Ingress or Gateway in front of it. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { sceneOf, useCluster } from "../../store/cluster-store";
import { entityMark } from "../selection/entity";
import { useSelected } from "../use-scene";
import { awaitsAddress } from "../layout/service-places";

export function ServiceCard({ id }: { readonly id: string }): ReactNode {
  const service = useCluster((state) => sceneOf(state)?.services[id]);
  const selected = useSelected("service", id);
  if (!service) return null;
  const { name, type, backends, readyEndpoints, pods = [], external } = service;
  const isEmpty = backends ? external.length === 0 : readyEndpoints === 0 && type !== "ExternalName";
  const isPending = !isEmpty && awaitsAddress(service);
  return (
    <button
      type="button"
      className={clsx("service", selected && "selected", isEmpty && "empty", isPending && "pending")}
      data-entity={entityMark("service", id)}
      data-service={id}
    >
      {backends ? type : "Service"} <b className="mono">{name}</b>{" "}
      {!backends && (isEmpty || pods.length > 0) && (
        <span>{isPending ? text.stage.noAddress : text.stage.pods(pods.length)}</span>
      )}
    </button>
  );
}
