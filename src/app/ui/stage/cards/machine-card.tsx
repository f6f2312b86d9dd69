/** Card of a master or worker, with its components positioned by a `CardPlan`. */
import { memo, useState } from "react";
import type { ReactNode } from "react";
import type { HostView, ProcessView } from "../../../worker/protocol/protocol";
import { attempt } from "../../actions/requests";
import { PowerSign } from "../../components/glyphs";
import { text } from "../../../i18n/text";
import { listsOf, sceneOf, useCluster } from "../../store/cluster-store";
import { run } from "../../store/session-transport";
import { useNavigation } from "../../store/navigation";
import { HostCard, HostName, HostSigns, HostSize, isRunning, NodeStatusLabel } from "./host-card";
import { HostTimer, KubeletLease } from "./host-timer";
import type { CardPlan } from "../layout/card-plans";
import { bottom, styleOf, type Rect } from "../layout/geometry";
import { MachinePods, type MachineProps } from "../pods/machine-pods";
import { ProcessBox } from "./process-box";
import { isStopped } from "./process-attributes";
import { Capacity } from "./capacity";
import { NodeChips } from "./node-chips";
import { RulesSymbol } from "./rules-symbol";
import { useHost, useSelected, useSelectedOf, useTruth } from "../use-scene";
import { MachineVersion, VersionLabel } from "./version-label";

/** Components that the plan does not place. They expand on click, or when narrated, selected or stopped. */
function FoldedParts({
  host,
  parts,
}: {
  readonly host: HostView;
  readonly parts: readonly ProcessView[];
}): ReactNode {
  // Collapse when the selection or the session changes.
  const now = `${useCluster((state) => state.session)} ${useNavigation((state) => state.selected?.id ?? "")}`;
  const [expandedAt, setExpandedAt] = useState("");
  if (expandedAt !== "" && expandedAt !== now) setExpandedAt("");
  const isExpanded = expandedAt === now;
  const selected = useSelectedOf("process");
  const truth = useTruth();
  const isNarrated = useCluster(
    (state) => host.powered && parts.some(({ id }) => sceneOf(state)?.beat?.about.includes(id)),
  );
  // Slots stay collapsed, or they would cover other cards. Any worker's slot starts a master's kube-proxy, too.
  const hasWorkers = useCluster((state) => listsOf(state).workers.length > 0);
  const isEmpty = useCluster((state) => state.config.empty === true);
  const needsAttention = (part: ProcessView): boolean =>
    isStopped(part) &&
    !host.operation &&
    !part.starting &&
    !(part.stopped && hasWorkers && (isEmpty || part.name === "kube-proxy"));
  const isHostSelected = useSelected("host", host.id);
  const isOpen =
    (isHostSelected && host.kind === "worker" && truth && parts.some((part) => part.stopped)) ||
    isExpanded ||
    isNarrated ||
    parts.some((part) => part.id === selected || (truth && isRunning(host) && needsAttention(part)));
  const label = text.stage.nodeParts(host.id);
  return (
    <>
      {host.kind === "master" && (
        <button
          type="button"
          className="fold"
          aria-expanded={isOpen}
          aria-label={label}
          title={label}
          onClick={(event) => {
            event.stopPropagation();
            setExpandedAt(isExpanded ? "" : now);
          }}
        >
          {parts.map(({ id }) => (
            <i key={id} />
          ))}
        </button>
      )}
      <div className="folded" hidden={!isOpen} data-away={!isOpen}>
        {parts.map((process) => (
          <ProcessBox key={process.id} process={process} rect={undefined} form="small" />
        ))}
      </div>
    </>
  );
}

/** The minimum width for "CPU 3.15 of 4" and "1.1 of 8 Gi" in every language. */
const FULL_FIGURES_WIDTH = 244;

function CapacityRow(props: {
  readonly host: HostView;
  readonly plan: CardPlan;
  readonly rect: Rect;
}): ReactNode {
  const { host, plan, rect } = props;
  const isShort = rect.w < FULL_FIGURES_WIDTH;
  const isOnEdge = bottom(rect) > plan.h;
  return (
    <div
      className="meters"
      style={styleOf(rect)}
      data-short={isShort || undefined}
      data-on-edge={isOnEdge || undefined}
    >
      <Capacity host={host} isShort={isShort} isDetailed={plan.form === "figures"}>
        {!isOnEdge && <HostSize host={host} />}
      </Capacity>
    </div>
  );
}

/** The minimum width for the API server's name and version. */
const API_VERSION_WIDTH = 165;

const DENSITY = { figures: "full", names: "full", small: "medium", signs: "narrow" } as const;

export const MachineCard = memo(function MachineCard({ id, plan, places }: MachineProps): ReactNode {
  const host = useHost(id);
  const truth = useTruth();
  const isNarrated = useCluster((state) => sceneOf(state)?.beat?.about.includes(id) === true);
  if (!host) return null;
  const { form, parts, head, capacity, runtime, countdown } = plan;
  const isWorker = host.kind === "worker";
  const isCompact = isWorker && form === "signs";
  const hasWord = isWorker && !isCompact && head.w >= 190;
  const fitsApiVersion = (parts.get("kube-apiserver")?.w ?? 0) >= API_VERSION_WIDTH;
  const folded = host.processes.filter(({ name }) => !parts.has(name));
  const powerOn = (): void => attempt(text.menu.powerOn, run({ type: "power-on", host: id }));
  return (
    <HostCard
      host={host}
      className={isCompact ? "machine among" : "machine"}
      data-kind={host.kind}
      data-form={form}
      data-density={DENSITY[form]}
      data-told-here={isNarrated}
      data-beyond={false}
      data-small={!isWorker && form === "signs" ? "" : undefined}
      data-open={!isCompact}
      data-pods={places.get(0)?.level}
      data-narrow={plan.w < 228 || undefined}
    >
      <div className="card-head" style={styleOf(head)}>
        <HostName host={host} />
        {hasWord && <NodeStatusLabel host={host} quiet={false} brief={head.w < 240} />}
      </div>
      {runtime && <div className="runtime" style={styleOf(runtime)} />}
      {[...parts].map(([name, rect]) => {
        const process = host.processes.find((one) => one.name === name);
        return (
          process && (
            <ProcessBox
              key={name}
              process={process}
              rect={name === "containerd" && truth && process.stopped ? (runtime ?? rect) : rect}
              form={form}
              etcd={name === "etcd" ? host.etcd : undefined}
              learner={name === "etcd" ? host.learner : undefined}
            >
              {name === "kubelet" && !isCompact && <KubeletLease host={host} width={rect.w} />}
              {name === "kube-apiserver" && fitsApiVersion && (
                <VersionLabel component={name} version={host.apiServerVersion} />
              )}
            </ProcessBox>
          )
        );
      })}
      <MachinePods id={id} plan={plan} places={places} />
      {capacity && <CapacityRow host={host} plan={plan} rect={capacity} />}
      {plan.chips && host.node?.chips && <NodeChips chips={host.node.chips} area={plan.chips} />}
      {plan.rules && <RulesSymbol host={id} rect={plan.rules} />}
      {isWorker && (
        <div className="countdown" style={countdown && styleOf(countdown)}>
          <HostTimer host={host} withLease={isCompact} />
        </div>
      )}
      <div className="tray">
        {folded.length > 0 && <FoldedParts host={host} parts={folded} />}
        <MachineVersion host={host} withApi={!fitsApiVersion} />
        {!hasWord && <NodeStatusLabel host={host} quiet />}
        <span className="done" data-alone={host.powered ? undefined : !isWorker}>
          <HostSigns host={host} />
          {truth && !host.powered && plan.w >= 140 && (
            <button type="button" aria-label={text.menu.powerOn} title={text.menu.powerOn} onClick={powerOn}>
              <PowerSign />
            </button>
          )}
        </span>
      </div>
    </HostCard>
  );
});
