/** Cards for the external hosts (workstation, cloud, users) and for the load balancer. */
import { clsx } from "clsx";
import { memo } from "react";
import type { ReactNode } from "react";
import { failuresAmong, SHOWN_RESPONSES } from "../../../../../shared/contracts/traffic";
import { text } from "../../../../i18n/text";
import { ComponentIcon } from "../../../core/components/component-icon";
import { useBuildProgress } from "../../../core/scene/build-progress";
import { sceneOf, useCluster, listsOf } from "../../../core/scene/cluster-store";
import { areUsersPodsOff } from "../../../core/scene/user-services";
import { entityMark } from "../../selection/entity";
import { ResponseMarks, responsesOf } from "../../shared/kit/responses";
import { useHost, useSelected, useTruth } from "../../shared/use-scene";
import { isManaged, isShared } from "../../../core/settings/map-details";
import { isEndpointOff } from "./hosted-parts";
import { LoadControl } from "./load-control";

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
      {cloud && !cloud.up ? (
        <>
          <span className="cloud-name">{text.stage.cloud}</span>
          <b className="text-bad">{text.stage.cloudDown}</b>
        </>
      ) : (
        text.stage.cloud
      )}
      <small>{text.stage.machines(cloud?.machines ?? 0)}</small>
      <small>{text.stage.loadBalancers(cloud?.loadBalancers ?? 0)}</small>
    </>
  );
}

/** The marks of the responses fill two rows. */
const RESPONSE_COLUMNS = SHOWN_RESPONSES / 2;

/** @param isOnMap shows each response, and counts the failed ones instead of the share that succeeded */
export function UsersSummary({ isOnMap = false }: { readonly isOnMap?: boolean | undefined }): ReactNode {
  const traffic = useCluster((state) => sceneOf(state)?.traffic);
  const isBuilding = useBuildProgress() !== undefined;
  const hasNoWayIn =
    traffic !== undefined &&
    traffic.requestsPerSecond > 0 &&
    (traffic.hasNoAddress === true || (isBuilding && traffic.okShare <= 0));
  const results = (!hasNoWayIn && traffic?.responses) || [];
  const truth = useTruth();
  const arePodsOff = useCluster((state) => {
    const scene = sceneOf(state);
    return truth && scene !== null && areUsersPodsOff(scene);
  });
  const failed = failuresAmong(results);
  const isKnown = results.length > 0;
  const isFailing = isKnown && (arePodsOff || failed > 0);
  const idle = hasNoWayIn ? text.stage.noWayIn : text.stage.noTraffic;
  const count = isOnMap
    ? text.stage.failedCount(failed)
    : text.stage.served(Math.floor((100 * (results.length - failed)) / results.length));
  // Requests to a machine that has just lost power have not timed out yet.
  const result = arePodsOff && failed === 0 ? text.pod.unresponsive : count;
  const isQuiet = isOnMap && isKnown && !isFailing;
  return (
    <>
      {/* On the map, the count takes the place of the name. */}
      {isOnMap && isFailing ? <span className="sr-only">{text.stage.users}</span> : text.stage.users}
      {isOnMap && isKnown && (
        <ResponseMarks responses={responsesOf(traffic)} columns={RESPONSE_COLUMNS} size={0.53} />
      )}
      <b
        className={isFailing ? "text-bad" : ""}
        hidden={isQuiet}
        data-served={isKnown ? !isFailing : undefined}
        data-failed={isKnown ? failed : undefined}
        title={traffic?.lastError ?? ""}
      >
        {isKnown ? result : idle}
      </b>
      {!isOnMap && (
        <small className="truncate" title={traffic?.site}>
          {traffic?.site || text.stage.rate(traffic?.requestsPerSecond ?? 0)}
        </small>
      )}
    </>
  );
}

const SUMMARIES: Readonly<Record<string, typeof UsersSummary>> = {
  workstation: WorkstationSummary,
  cloud: CloudSummary,
  users: UsersSummary,
};

export interface OutsideCardProps {
  readonly id: string;
  readonly isOnMap?: boolean;
}

export const OutsideCard = memo(function OutsideCard({ id, isOnMap }: OutsideCardProps): ReactNode {
  const selected = useSelected("host", id);
  const Summary = SUMMARIES[id] ?? WorkstationSummary;
  return (
    <>
      <button
        type="button"
        className={clsx("outside", selected && "selected")}
        data-host={id}
        data-entity={entityMark("host", id)}
      >
        <ComponentIcon name={id === "workstation" ? "kubectl" : id} />
        <Summary isOnMap={isOnMap} />
      </button>
      {isOnMap && id === "users" && <LoadControl />}
    </>
  );
});

export const LoadBalancerCard = memo(function LoadBalancerCard(): ReactNode {
  const host = useHost("load-balancer");
  const selected = useSelected("host", "load-balancer");
  // Users of these clusters know only the API's address.
  const isEndpoint = useCluster(
    (state) => isManaged(state) || (isShared(state) && listsOf(state).masters.length === 1),
  );
  const truth = useTruth();
  const isOff = useCluster((state) => {
    const scene = sceneOf(state);
    return truth && scene !== null && isEndpointOff(scene);
  });
  return (
    <button
      type="button"
      className={clsx("lb", isOff && "unpowered", selected && "selected")}
      title={host && `${host.ip}:6443`}
      data-host="load-balancer"
      data-entity={entityMark("host", "load-balancer")}
    >
      {isEndpoint ? text.stage.apiEndpoint : text.stage.loadBalancer}
      {isOff && <span className="sr-only">{text.stage.noPower}</span>}
    </button>
  );
});
