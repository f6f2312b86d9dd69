/** A master or worker, in every picture. It holds components, rules, bars or pods. */
import { clsx } from "clsx";
import { Power } from "lucide-react";
import type { ComponentProps, CSSProperties, ReactNode } from "react";
import { withShortNames } from "../../../../i18n/short-names";
import { text } from "../../../../i18n/text";
import type { HostView } from "../../../../worker/protocol/protocol";
import { powerAction } from "../../../core/actions/host-actions";
import { contextOf, perform } from "../../../core/actions/registry";
import { ignoreDoubleClick } from "../../../core/components/button";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { entityMark } from "../../../core/navigation/entity-mark";
import { useCluster } from "../../../core/scene/cluster-store";
import { useSelected, useTruth } from "../use-scene";
import { Value } from "./card";
import { useSceneBefore } from "./changes";
import { cordonText, isRunning, nodeStatusText, useCordon, useMissingNode } from "./machine-state";
import { MachineStatus } from "./machine-status";

interface HostProps {
  readonly host: HostView;
}

function HostName({ host }: HostProps): ReactNode {
  const off = useTruth() && !host.powered;
  const name = useCluster(({ config }) => withShortNames(config)(host.id));
  const [missing, cordon] = [useMissingNode(host), useCordon(host.id)];
  const states = [
    missing ? text.stage[missing === "managed" ? missing : "notANode"] : nodeStatusText(host),
    cordon && cordonText(cordon),
    off && text.stage.noPower,
  ];
  return (
    <button
      type="button"
      className="name"
      data-entity={entityMark("host", host.id)}
      aria-label={`${host.id}: ${states.filter(Boolean).join(", ")}`}
      title={host.id}
    >
      {name}
    </button>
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

interface MachineProps extends ComponentProps<"section">, ComponentProps<typeof MachineStatus> {
  /** Follows the power button, such as the machine's address or its zone. */
  readonly detail?: ReactNode;
  /** The head's rectangle, if the caller places the head and the children. Otherwise they form a column. */
  readonly headStyle?: CSSProperties;
  /** Replaces the status in the head. With `null`, the caller can put a `MachineStatus` elsewhere. */
  readonly status?: ReactNode;
}

const stateOf = (host: HostView, truth: boolean): string =>
  [nodeStatusText(host), host.node?.schedulable, truth && isRunning(host)].join();

export function Machine(props: MachineProps): ReactNode {
  const {
    host,
    density = "full",
    nodeStatus,
    detail,
    headStyle,
    status,
    className,
    children,
    ...rest
  } = props;
  const [truth, selected, before] = [useTruth(), useSelected("host", host.id), useSceneBefore()?.hosts];
  const was = before?.[host.id];
  const isChanged = was !== undefined && stateOf(was, truth) !== stateOf(host, truth);
  return (
    <section
      className={clsx(
        "card",
        { "picture-node": !headStyle, off: truth && !host.powered, selected },
        className,
      )}
      data-host={host.id}
      data-entity={entityMark("host", host.id)}
      data-believed={nodeStatusText(host)}
      data-actual={host.powered ? "on" : "off"}
      data-change={before && !was ? "new" : undefined}
      aria-label={host.id}
      {...rest}
    >
      <header className="machine-head" style={headStyle}>
        <span className="machine-title">
          <HostName host={host} />
          {density !== "tag" && <PowerButton host={host} />}
        </span>
        {detail}
        {status !== null && (
          <span className="node-state">
            <Value isChanged={isChanged}>
              {status ?? (
                <MachineStatus
                  host={host}
                  density={density}
                  nodeStatus={nodeStatus ?? (isChanged ? "always" : undefined)}
                />
              )}
            </Value>
          </span>
        )}
      </header>
      {children}
    </section>
  );
}
