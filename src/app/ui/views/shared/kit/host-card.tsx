/** Parts of a machine card shared by all stages: icons, name and status. */
import { clsx } from "clsx";
import { HardDrive, Power } from "lucide-react";
import type { ComponentProps, ReactNode } from "react";
import type { HostView } from "../../../../worker/protocol/protocol";
import { Lock } from "../../../core/components/glyphs";
import { text } from "../../../../i18n/text";
import { sizeText } from "../../../../i18n/units";
import { useCluster } from "../../../core/scene/cluster-store";
import { entityMark } from "../../../core/navigation/entity-mark";
import { useSelected, useTruth } from "../use-scene";
import { isManaged } from "../../../core/settings/map-details";
import { HostName, PowerButton } from "./machine";
import { isRunning, nodeStatusText } from "./machine-state";
import { FaultSigns, StartupTaint } from "./machine-status";

interface HostProps {
  readonly host: HostView;
}

export { FaultSigns, HostName, isRunning, nodeStatusText, PowerButton, StartupTaint };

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
