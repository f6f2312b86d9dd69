/** Cards for the external hosts (workstation, cloud, users) and for the load balancer. */
import { clsx } from "clsx";
import { memo } from "react";
import type { ReactNode } from "react";
import { isTrafficFailing } from "../../../../../shared/contracts/traffic";
import { text } from "../../../../i18n/text";
import { detailText } from "../../../../i18n/views";
import { ComponentIcon } from "../../../core/components/component-icon";
import { useBuildProgress } from "../../../core/scene/build-progress";
import { sceneOf, useCluster, listsOf } from "../../../core/scene/cluster-store";
import { areUsersPodsOff } from "../../../core/scene/user-services";
import { entityMark } from "../../selection/entity";
import { useHost, useSelected, useTruth } from "../../shared/use-scene";
import { isManaged, isShared } from "../../../core/settings/map-details";

function WorkstationSummary(): ReactNode {
  return (
    <>
      {text.stage.you}
      <span>{text.stage.kubectl}</span>
    </>
  );
}

function CloudSummary(): ReactNode {
  const cloud = useCluster((state) => sceneOf(state)?.cloud);
  return (
    <>
      {text.stage.cloud}
      {cloud && !cloud.up ? (
        <b className="text-bad">{text.stage.cloudDown}</b>
      ) : (
        <span>{text.stage.provider}</span>
      )}
      <small>{text.stage.machines(cloud?.machines ?? 0)}</small>
      <small>{text.stage.loadBalancers(cloud?.loadBalancers ?? 0)}</small>
    </>
  );
}

export function UsersSummary(): ReactNode {
  const traffic = useCluster((state) => sceneOf(state)?.traffic);
  const isBuilding = useBuildProgress() !== undefined;
  const hasNoWayIn =
    traffic !== undefined &&
    traffic.requestsPerSecond > 0 &&
    (traffic.hasNoAddress === true || (isBuilding && traffic.okShare <= 0));
  const known = traffic !== undefined && traffic.okShare >= 0 && !hasNoWayIn;
  const idle = hasNoWayIn ? text.stage.noWayIn : text.stage.noTraffic;
  const truth = useTruth();
  const arePodsOff = useCluster((state) => {
    const scene = sceneOf(state);
    return truth && scene !== null && areUsersPodsOff(scene);
  });
  const failing = known && (arePodsOff || isTrafficFailing(traffic));
  const result = (share: number): string =>
    arePodsOff && share > 0 ? text.pod.unresponsive : text.stage.served(Math.floor(share * 100));
  return (
    <>
      {text.stage.users}
      <b
        className={failing ? "text-bad" : ""}
        data-served={known ? !failing : undefined}
        title={traffic?.lastError ?? ""}
      >
        {known ? result(traffic.okShare) : idle}
      </b>
      <small className="truncate" title={traffic?.site}>
        {traffic?.site || text.stage.rate(traffic?.requestsPerSecond ?? 0)}
      </small>
    </>
  );
}

const SUMMARIES: Readonly<Record<string, () => ReactNode>> = {
  workstation: WorkstationSummary,
  cloud: CloudSummary,
  users: UsersSummary,
};

export const OutsideCard = memo(function OutsideCard({ id }: { readonly id: string }): ReactNode {
  const selected = useSelected("host", id);
  const Summary = SUMMARIES[id] ?? WorkstationSummary;
  return (
    <button
      type="button"
      className={clsx("outside", selected && "selected")}
      data-host={id}
      data-entity={entityMark("host", id)}
    >
      <ComponentIcon name={id === "workstation" ? "kubectl" : id} />
      <Summary />
    </button>
  );
});

export const LoadBalancerCard = memo(function LoadBalancerCard(): ReactNode {
  const host = useHost("load-balancer");
  const selected = useSelected("host", "load-balancer");
  // Users of these clusters know only the API's address.
  const isEndpoint = useCluster(
    (state) => isManaged(state) || (isShared(state) && listsOf(state).masters.length === 1),
  );
  const proxy = host?.processes.find(({ name }) => name === "haproxy");
  return (
    <button
      type="button"
      className={clsx("lb", selected && "selected")}
      title={host && `${host.ip}:6443`}
      data-host="load-balancer"
      data-entity={entityMark("host", "load-balancer")}
    >
      {isEndpoint ? text.stage.apiEndpoint : text.stage.loadBalancer}
      <small>{proxy && !isEndpoint && detailText(proxy)}</small>
    </button>
  );
});
