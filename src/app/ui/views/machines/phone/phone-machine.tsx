/** A machine on the phone's map, with its components and pods. */
import { memo, type ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { useUi } from "../../../core/settings/ui-store";
import { Card } from "../../shared/kit/card";
import { Machine } from "../../shared/kit/machine";
import { StartupTaint } from "../../shared/kit/machine-status";
import { ZoneLabel } from "../../shared/kit/zone-label";
import { useHost } from "../../shared/use-scene";
import { Capacity } from "../cards/capacity";
import { HostTimer } from "../cards/host-timer";
import { NodeChips } from "../cards/node-chips";
import { VerdictNote } from "../cards/verdicts";
import { MachineVersion } from "../cards/version-label";
import { VolumesOf } from "../volumes/volumes";
import type { Mode } from "./mode";
import { Part } from "./parts";
import { PhonePods, type Level } from "./phone-pods";
import { isMasterPart, useShownParts } from "./shown-parts";

interface PhoneMachineProps {
  readonly mode: Mode;
  /** Undefined for a master that runs none of the users' pods. */
  readonly level?: Level;
}

function Rules({ host }: { readonly host: string }): ReactNode {
  return (
    useUi((state) => state.explained?.request !== undefined) && (
      <Card
        as="button"
        className="phone-part"
        data-entity={symbolMark("rules", host)}
        data-rules={host}
        aria-label={text.stage.rulesOf(host)}
      >
        {text.stage.rules}
      </Card>
    )
  );
}

function Contents({ host, mode, level }: PhoneMachineProps & { readonly host: HostView }): ReactNode {
  const shown = useShownParts(host, mode, level);
  const partsOf = (parts: readonly ProcessView[], as?: "icon"): ReactNode =>
    parts.map((part) => <Part key={part.id} process={part} mode={mode} {...(as && { as })} />);
  const folded = host.processes.filter((part) => isMasterPart(part) && !shown.includes(part));
  const pods = <PhonePods host={host.id} level={level ?? "name"} mode={mode} />;
  return (
    <div className="phone-columns">
      {host.kind === "master" && (
        <div className="phone-parts">
          {partsOf(level ? shown.filter(isMasterPart) : shown)}
          {mode === "app" && folded.length > 0 && (
            <div className="phone-icons">{partsOf(folded, "icon")}</div>
          )}
          {!level && pods}
        </div>
      )}
      {level && (
        <div className="phone-parts">
          {/* A tap opens the components, which must not move the pods. */}
          {mode !== "framed" && pods}
          {partsOf(shown.filter((part) => !isMasterPart(part)))}
          {mode === "framed" && <Rules host={host.id} />}
          {mode === "framed" && pods}
          {level !== "line" && <VolumesOf host={host.id} />}
        </div>
      )}
    </div>
  );
}

export const PhoneMachine = memo(function PhoneMachine(
  props: PhoneMachineProps & { readonly id: string },
): ReactNode {
  const { id, mode, level } = props;
  const host = useHost(id);
  if (!host) return null;
  return (
    <Machine
      host={host}
      density={mode === "framed" ? "brief" : "full"}
      nodeStatus={mode === "framed" || (mode === "app" && level) ? "always" : undefined}
      detail={<ZoneLabel host={id} />}
    >
      <MachineVersion host={host} withApi={host.kind === "master"} />
      <Contents host={host} {...props} />
      <StartupTaint host={host} />
      {level && (
        <>
          <HostTimer host={host} />
          {mode !== "lesson" && <Capacity host={host} isShort />}
          {host.node?.chips && <NodeChips chips={host.node.chips} area={0} />}
          <VerdictNote host={id} />
        </>
      )}
    </Machine>
  );
});
