/** Card of a master or worker, with its components positioned by a `CardPlan`. */
import { memo, useState } from "react";
import type { ReactNode } from "react";
import type { HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { text } from "../../../../i18n/text";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useNavigation } from "../../../core/navigation/navigation";
import {
  HostCard,
  HostName,
  HostSigns,
  HostSize,
  isRunning,
  NodeStatusLabel,
  StartupTaint,
} from "./host-card";
import { HostTimer, KubeletLease, leaseLabelPlace, useIsEvictionBelow } from "./host-timer";
import { CAPACITY_HEIGHT, type CardPlan } from "../layout/card-plans";
import { bottom, styleOf, type Rect } from "../layout/geometry";
import { MachinePods, type MachineProps } from "../pods/machine-pods";
import { ProcessBox } from "./process-box";
import { isStopped } from "./process-attributes";
import { Capacity } from "./capacity";
import { NodeChips } from "./node-chips";
import { RulesSymbol } from "./rules-symbol";
import { useHost, useSelected, useSelectedOf, useTruth } from "../../shared/use-scene";
import { VerdictNote } from "./verdicts";
import { MachineVersion, VersionLabel } from "./version-label";
import { ApiLines } from "./api-lines";
import { useBoard } from "../../../core/session/board";

/** Components that the plan does not place. They expand on click, or when narrated, outlined, selected or stopped. */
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
  const isPointed = useBoard(
    ({ pointed }) => host.kind === "master" && parts.some(({ id }) => pointed.includes(id)),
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
    (isHostSelected && host.kind === "master" && (host.powered || !truth)) ||
    (isHostSelected && host.kind === "worker" && truth && parts.some((part) => part.stopped)) ||
    isExpanded ||
    isNarrated ||
    isPointed ||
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
  const isThin = rect.h < CAPACITY_HEIGHT;
  return (
    <div
      className="meters"
      style={styleOf(rect)}
      data-short={isShort || undefined}
      data-thin={isThin || undefined}
    >
      <Capacity host={host} isShort={isShort} isDetailed={plan.form === "figures"}>
        {!isThin && <HostSize host={host} />}
      </Capacity>
    </div>
  );
}

/** The minimum width for the API server's name and version. */
const API_VERSION_WIDTH = 165;

function PlacedParts({ host, plan }: { readonly host: HostView; readonly plan: CardPlan }): ReactNode {
  const truth = useTruth();
  const { form, parts, runtime } = plan;
  return [...parts].map(([name, rect]) => {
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
          {name === "kubelet" && form !== "signs" && <KubeletLease host={host} box={rect} />}
          {name === "kube-apiserver" && rect.w >= API_VERSION_WIDTH && (
            <VersionLabel component={name} version={host.apiServerVersion} />
          )}
        </ProcessBox>
      )
    );
  });
}

/** The time until eviction stands below the pods if that row is free, or else beside containerd's label. */
function WorkerCountdown({
  host,
  plan,
  places,
}: Omit<MachineProps, "id"> & { readonly host: HostView }): ReactNode {
  const { countdown, pods, parts, head } = plan;
  const isFree = useIsEvictionBelow(host.id) && places.size > 0;
  if (!countdown) return null;
  const below = { ...pods, y: Math.max(pods.y, ...[...places.values()].map(bottom)) + 3, h: countdown.h };
  const isBelow = isFree && bottom(below) <= bottom(pods);
  return (
    <div className="countdown" style={styleOf(isBelow ? below : countdown)} data-below={isBelow || undefined}>
      <StartupTaint host={host} />
      <HostTimer host={host} withLease={leaseLabelPlace(parts.get("kubelet") ?? head) === "none"} />
    </div>
  );
}

/** The width of a head with "off" and "reported Ready", and with further signs. */
const fullStatusWidth = ({ node, faults }: HostView): number =>
  faults || node?.schedulable === false ? 300 : 262;

const DENSITY = { figures: "full", names: "full", small: "medium", signs: "narrow" } as const;

export const MachineCard = memo(function MachineCard({ id, plan, places }: MachineProps): ReactNode {
  const host = useHost(id);
  const isNarrated = useCluster((state) => sceneOf(state)?.beat?.about.includes(id) === true);
  const truth = useTruth();
  if (!host) return null;
  const { form, parts, head, tray, capacity } = plan;
  const isWorker = host.kind === "worker";
  const isCompact = isWorker && form === "signs";
  const isNode = isWorker || parts.has("kubelet");
  const isStatusInHead = isWorker && !isCompact && head.w >= 190;
  const folded = host.processes.filter(({ name }) => !parts.has(name));
  const status = (
    <span className="status">
      <HostSigns host={host} />
      <MachineVersion host={host} withApi={(parts.get("kube-apiserver")?.w ?? 0) < API_VERSION_WIDTH} />
      <NodeStatusLabel
        host={host}
        quiet={isWorker ? !isStatusInHead : !isNode}
        brief={!isStatusInHead || head.w < fullStatusWidth(host)}
      />
    </span>
  );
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
        {isStatusInHead && status}
      </div>
      <PlacedParts host={host} plan={plan} />
      {!isWorker && (
        <ApiLines
          plan={plan}
          running={host.processes.flatMap((one) => (truth && isStopped(one) ? [] : one.name))}
        />
      )}
      <MachinePods id={id} plan={plan} places={places} />
      {capacity && <CapacityRow host={host} plan={plan} rect={capacity} />}
      {plan.chips && host.node?.chips && <NodeChips chips={host.node.chips} area={plan.chips} />}
      {plan.rejection && <VerdictNote host={id} style={styleOf(plan.rejection)} />}
      {(isWorker || plan.runtime) && <RulesSymbol host={id} rect={plan.rules} />}
      {isNode && <WorkerCountdown host={host} plan={plan} places={places} />}
      <div className="tray" style={tray && styleOf(tray)}>
        {folded.length > 0 && <FoldedParts host={host} parts={folded} />}
        {isCompact && (
          <div className="countdown">
            <StartupTaint host={host} />
            <HostTimer host={host} />
          </div>
        )}
        {!isStatusInHead && status}
      </div>
    </HostCard>
  );
});
