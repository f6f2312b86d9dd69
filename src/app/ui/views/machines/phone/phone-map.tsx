/** The map on a small screen: the masters, the workers, and what lies outside them. */
import { Fragment, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { text } from "../../../../i18n/text";
import { ComponentIcon } from "../../../core/components/component-icon";
import { Staggered } from "../../../core/components/staggered";
import { styleVars } from "../../../core/components/style-vars";
import { entityMark, symbolMark } from "../../../core/navigation/entity-mark";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { isManaged, isShared, podHosts, useHidesMasters } from "../../../core/settings/map-details";
import { Card, Value } from "../../shared/kit/card";
import { useSceneBefore } from "../../shared/kit/changes";
import { useSelected } from "../../shared/use-scene";
import { LoadControl } from "../cards/load-control";
import { UsersSummary } from "../cards/outside-card";
import { ProviderNote, ProviderToggle } from "../cards/provider-card";
import { Quorum } from "../etcd/quorum";
import { useSlots } from "../pods/use-slots";
import type { Mode } from "./mode";
import { ProviderParts } from "./parts";
import { PhoneMachine } from "./phone-machine";
import { levelFor, WaitingPods } from "./phone-pods";
import { PhoneServices } from "./phone-services";

/** Further workers are counted. The app's limit is that of the list view. */
const MAX_WORKERS = { framed: 60, scrolling: 200 };
const MAX_COLUMNS = 3;

const OUTSIDE_NAMES: Readonly<Record<string, () => ReactNode>> = {
  workstation: () => text.stage.you,
  users: () => <UsersSummary />,
  cloud: () => text.stage.cloud,
  "load-balancer": () => text.stage.loadBalancer,
};

function OutsideHost({ id }: { readonly id: string }): ReactNode {
  const isSelected = useSelected("host", id);
  return (
    <Card
      as="button"
      className="phone-part"
      data-host={id}
      data-entity={entityMark("host", id)}
      isSelected={isSelected}
    >
      {id !== "load-balancer" && <ComponentIcon name={id === "workstation" ? "kubectl" : id} />}
      {OUTSIDE_NAMES[id]?.()}
    </Card>
  );
}

function ControlPlaneHeading({
  title,
  note,
}: {
  readonly title: string;
  readonly note?: ReactNode;
}): ReactNode {
  const before = useSceneBefore()?.health.writes;
  const isLost = useCluster((state) => sceneOf(state)?.health.writes === "no-quorum");
  return (
    <p className="phone-heading">
      <b data-entity={symbolMark("frame", "masters")}>{title}</b>
      <ProviderNote />
      {note}
      <Value isChanged={before !== undefined && (before === "no-quorum") !== isLost}>
        <Quorum />
      </Value>
    </p>
  );
}

/** The columns of cards. Shared masters are among the workers. */
export function useColumns(): Record<"masters" | "workers", number> {
  const isHidden = useHidesMasters();
  const columnsOf = (count: number): number => Math.max(1, Math.min(MAX_COLUMNS, count));
  return useCluster(
    useShallow((state) => ({
      masters: isShared(state) ? 0 : columnsOf(isHidden ? 1 : listsOf(state).masters.length),
      workers: columnsOf(podHosts(state).length),
    })),
  );
}

interface PhoneMapProps {
  readonly mode: Mode;
  /** The hosts outside the cluster to draw. */
  readonly outside?: readonly string[] | undefined;
  /** Follows the workers' heading. */
  readonly note?: ReactNode;
}

/** Its parent has the classes `picture-content` and `phone-map`. */
export function PhoneMap({ mode, outside, note }: PhoneMapProps): ReactNode {
  const masters = useCluster((state) => listsOf(state).masters);
  const workers = useCluster(useShallow(podHosts));
  const [managed, isHidden, columns] = [useCluster(isManaged), useHidesMasters(), useColumns()];
  const level = levelFor(useSlots(), workers.length, mode);
  // A frame measures the whole picture at once.
  const Mount = mode === "framed" ? Fragment : Staggered;
  const maxWorkers = MAX_WORKERS[mode === "framed" ? mode : "scrolling"];
  const hostsOf = (...ids: string[]): ReactNode =>
    ids.map((id) => outside?.includes(id) && <OutsideHost key={id} id={id} />);
  return (
    <>
      <div className="phone-zones">
        {columns.masters > 0 && (
          <div className="masters" style={styleVars({ "--columns": columns.masters })}>
            <ControlPlaneHeading title={managed ? text.stage.controlPlane : text.outline.masters} />
            <div>
              {isHidden ? (
                <ProviderParts mode={mode} />
              ) : (
                masters.map((id) => (
                  <Mount key={id}>
                    <PhoneMachine id={id} mode={mode} />
                  </Mount>
                ))
              )}
            </div>
            {mode === "app" && <ProviderToggle />}
          </div>
        )}
        <div className="workers" style={styleVars({ "--columns": columns.workers })}>
          {columns.masters === 0 ? (
            <ControlPlaneHeading title={text.stage.nodes} note={note} />
          ) : (
            <p className="phone-heading">
              <b data-entity={symbolMark("frame", "workers")}>{text.outline.workers}</b>
              {note}
            </p>
          )}
          <div>
            {workers.slice(0, maxWorkers).map((id) => (
              <Mount key={id}>
                <PhoneMachine id={id} mode={mode} level={level} />
              </Mount>
            ))}
            {workers.length > maxWorkers && <p>{text.outline.more(workers.length - maxWorkers)}</p>}
          </div>
        </div>
      </div>
      <Mount>
        {/* Pods without a node lie below the nodes, so that no node moves. */}
        <div className="beyond">
          {mode !== "framed" && <WaitingPods mode={mode} />}
          {hostsOf("workstation")}
          {mode === "app" && outside?.includes("users") ? (
            <div className="flex basis-full! gap-1 *:first:grow">
              {hostsOf("users")}
              <LoadControl />
            </div>
          ) : (
            hostsOf("users")
          )}
          <PhoneServices />
          {hostsOf("cloud", "load-balancer")}
          {mode === "framed" && <WaitingPods mode={mode} />}
        </div>
      </Mount>
    </>
  );
}
