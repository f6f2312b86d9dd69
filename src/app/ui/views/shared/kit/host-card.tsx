/** Parts of a machine card shared by all stages: icons, name and status. */
import { clsx } from "clsx";
import { Ban, HardDrive, Power } from "lucide-react";
import type { ComponentProps, ReactNode } from "react";
import { UNINITIALIZED } from "../../../../../shared/kubernetes/cloud-taint";
import type { HostView } from "../../../../worker/protocol/protocol";
import { powerAction } from "../../../core/actions/host-actions";
import { contextOf, perform } from "../../../core/actions/registry";
import { ignoreDoubleClick } from "../../../core/components/button";
import { Lock } from "../../../core/components/glyphs";
import { lazyExtra } from "../../../core/components/lazy-extra";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { withShortNames } from "../../../../i18n/short-names";
import { text } from "../../../../i18n/text";
import { sizeText } from "../../../../i18n/units";
import { useCluster } from "../../../core/scene/cluster-store";
import { entityMark } from "../../../core/navigation/entity-mark";
import { useSelected, useTruth } from "../use-scene";
import { isManaged } from "../../../core/settings/map-details";
import { ZoneLabel } from "./zone-label";

interface HostProps {
  readonly host: HostView;
}

export const isRunning = ({ powered, faults }: HostView): boolean =>
  powered && !faults?.includes("machine-frozen");

export const nodeStatusText = (host: HostView): string => host.node?.word ?? "Unknown";

/** In a cluster that is being built, a machine without a Node has yet to register. */
const useIsUnregistered = (host: HostView): boolean =>
  useCluster((state) => state.config.empty === true) && !host.node;

/** The masters of a managed cluster, or of its twin, are no Nodes. */
const useIsProviders = ({ kind, node }: HostView): boolean =>
  useCluster((state) => state.twin !== null || isManaged(state)) && kind === "master" && !node;

/** Node status as in the API. `quiet` hides it while truly Ready. */
export function NodeStatusLabel({
  host,
  quiet,
  brief,
}: HostProps & { readonly quiet: boolean; readonly brief?: boolean }): ReactNode {
  const isProviders = useIsProviders(host);
  const word = nodeStatusText(host);
  const isUnregistered = useIsUnregistered(host);
  // The Node of a machine that has stopped, or is cut off, stays Ready until its lease expires.
  const isOutdated = useTruth() && (!isRunning(host) || host.isCutOff === true) && word === "Ready";
  const status = isOutdated ? text.stage[brief ? "maybeReady" : "reportedReady"] : word;
  if (host.operation)
    return (
      <span className="word" data-operation={host.operation}>
        {text.masters.operations[host.operation]}
      </span>
    );
  return (
    !isProviders &&
    !(quiet && !isOutdated && (word === "Ready" || isUnregistered)) && (
      <span
        className="word"
        data-word={word}
        data-outdated={isOutdated || undefined}
        data-unregistered={isUnregistered || undefined}
      >
        {isUnregistered ? text.stage[brief ? "noNode" : "notANode"] : status}
      </span>
    )
  );
}

/** Shows capacity only if the configuration lists machines, since they can then differ. */
export function HostSize({ host }: HostProps): ReactNode {
  const isNamed = useCluster((state) => state.config.machines !== undefined);
  return isNamed && <span className="size">{sizeText(host.cpuMilli, host.memoryBytes)}</span>;
}

export function HostName({ host }: HostProps): ReactNode {
  const off = useTruth() && !host.powered;
  const name = useCluster(({ config }) => withShortNames(config)(host.id));
  const status = useIsUnregistered(host) ? text.stage.notANode : nodeStatusText(host);
  const role = useIsProviders(host) ? text.stage.managed : status;
  const state = `${host.id}: ${role}${off ? `, ${text.stage.noPower}` : ""}`;
  return (
    <button
      type="button"
      className="name"
      data-entity={entityMark("host", host.id)}
      aria-label={state}
      title={host.id}
    >
      {name}
    </button>
  );
}

export const FaultSigns = lazyExtra(
  async () => (await import("../../../core/components/fault-signs")).FaultSigns,
);

/** The taint that a worker has until the cloud controller manager initializes its Node. */
export function StartupTaint({ host }: HostProps): ReactNode {
  const off = useTruth() && !host.powered;
  const isTainted =
    host.kind === "worker" && host.node?.taints.some((taint) => taint.startsWith(UNINITIALIZED));
  return (
    !off &&
    isTainted && (
      <span className="startup-taint" role="img" title={text.stage.uninitialized}>
        <Ban size={16} aria-hidden />
        <span>{text.stage.uninitialized}</span>
      </span>
    )
  );
}

/** Cuts or restores a machine's power. With the actual state hidden, it looks and reads the same in both states. */
export function PowerButton({ host }: HostProps): ReactNode {
  const truth = useTruth();
  const off = truth && !host.powered;
  const label = text.stage.powerButton(host.id);
  return (
    <button
      type="button"
      className="power nopan"
      data-power={host.id}
      data-off={off || undefined}
      // In a screenshot, the red button is the sign that the machine is off.
      {...(!off && OMIT_FROM_PICTURES)}
      aria-label={label}
      aria-pressed={truth ? host.powered : undefined}
      title={truth ? text.menu[off ? "powerOn" : "powerOff"] : label}
      // A click takes no focus, so that Space still toggles playback.
      onMouseDown={(event) => event.preventDefault()}
      onClick={ignoreDoubleClick(() => perform(powerAction, contextOf({ kind: "host", id: host.id })))}
    >
      <Power size={14} strokeWidth={2.4} aria-hidden />
    </button>
  );
}

/** Icons for cordon, slow disk and faults. The one for power loss shows only where `PowerButton` does not. */
export function HostSigns({ host }: HostProps): ReactNode {
  const truth = useTruth();
  const off = truth && !host.powered;
  return (
    <>
      {off && (
        <span className="no-power">
          <Power size="0.9em" strokeWidth={3} aria-hidden />
          <span>{text.stage.off}</span>
        </span>
      )}
      {host.node?.schedulable === false && (
        <span className="cordoned" title={text.stage.cordoned}>
          <Lock size={16} />
        </span>
      )}
      {!off && host.diskSlowdown !== undefined && (
        <span className="slow-disk" title={text.stage.slowDisk(host.diskSlowdown)}>
          <HardDrive size={16} aria-hidden /> ×{host.diskSlowdown}
        </span>
      )}
      {truth && host.faults && <FaultSigns faults={host.faults} />}
    </>
  );
}

interface HostHeadProps extends HostProps {
  /** Only the name fits, so omit size and status. */
  readonly wordBelow?: boolean;
  readonly children?: ReactNode;
}

/** Name, size, status, icons and power button on one line. */
export function HostHead({ host, wordBelow = false, children }: HostHeadProps): ReactNode {
  return (
    <div className="card-head">
      <HostName host={host} />
      {!wordBelow && <HostSize host={host} />}
      {!wordBelow && <NodeStatusLabel host={host} quiet={false} />}
      <span className="aside">
        <ZoneLabel host={host.id} />
        {children}
        <StartupTaint host={host} />
        <HostSigns host={host} />
        <PowerButton host={host} />
      </span>
    </div>
  );
}

export function HostCard({ host, className, ...rest }: HostProps & ComponentProps<"section">): ReactNode {
  const truth = useTruth();
  const selected = useSelected("host", host.id);
  return (
    <section
      className={clsx("card", className, truth && !host.powered && "off", selected && "selected")}
      data-host={host.id}
      data-entity={entityMark("host", host.id)}
      data-believed={nodeStatusText(host)}
      data-actual={host.powered ? "on" : "off"}
      aria-label={host.id}
      {...rest}
    />
  );
}
