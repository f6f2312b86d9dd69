/** Card of a master or worker, with its components positioned by a `CardPlan`. */
import { memo } from "react";
import type { ReactNode } from "react";
import type { HostView } from "../../../../worker/protocol/protocol";
import { styleVars } from "../../../core/components/style-vars";
import {
  HostCard,
  HostName,
  HostSigns,
  HostSize,
  NodeStatusLabel,
  PowerButton,
  StartupTaint,
} from "../../shared/kit/host-card";
import { FailureNotice, hasOutageInNotice, OutageLabel, useOutage } from "./failure";
import { HostTimer } from "./host-timer";
import { CAPACITY_HEIGHT, textScaleOf, type CardPlan } from "../layout/card-plans";
import { styleOf, type Rect, type Size } from "../../shared/kit/geometry";
import { MachinePods, type MachineProps } from "../pods/machine-pods";
import { ProcessBox } from "./process-box";
import { isStopped } from "./process-attributes";
import { Capacity } from "./capacity";
import { NodeChips } from "./node-chips";
import { RulesSymbol } from "./rules-symbol";
import { useHost, useTruth } from "../../shared/use-scene";
import { VerdictNote } from "./verdicts";
import { MachineVersion, VersionLabel } from "./version-label";
import { CardLines } from "./card-lines";
import { FoldedParts } from "./folded-parts";
import { useCloudLeader } from "../wires/use-control-wires";
import { useVisiblePods } from "../../shared/pod-visibility";

/** The minimum width for "CPU 3.15 of 4" and "1.1 of 8 Gi" in every language. */
const FULL_FIGURES_WIDTH = 280;

function CapacityRow(props: {
  readonly host: HostView;
  readonly plan: CardPlan;
  readonly rect: Rect;
}): ReactNode {
  const { host, plan, rect } = props;
  const isShort = rect.w < textScaleOf(plan.form) * FULL_FIGURES_WIDTH;
  const isThin = rect.h < CAPACITY_HEIGHT;
  return (
    <div
      className="meters"
      style={styleOf(rect)}
      data-short={isShort || undefined}
      data-thin={isThin || undefined}
      data-split={plan.corner && ""}
    >
      <Capacity host={host} isShort={isShort} isDetailed={plan.form === "figures"}>
        {!isThin && <HostSize host={host} />}
      </Capacity>
    </div>
  );
}

/** True if the API server's box has a line for its version. */
const fitsApiVersion = (box: Rect | undefined): boolean => box !== undefined && box.w >= 70 && box.h >= 62;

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
          hidden={plan.covered?.includes(name) === true}
          etcd={name === "etcd" ? host.etcd : undefined}
          learner={name === "etcd" ? host.learner : undefined}
        >
          {name === "kube-apiserver" && fitsApiVersion(rect) && (
            <VersionLabel component={name} version={host.apiServerVersion} />
          )}
        </ProcessBox>
      )
    );
  });
}

/** The minimum width for a countdown with its words. */
const COUNTDOWN_WIDTH = 155;

/** The width for "reported Ready" beside the power button, and with further signs. */
const fullStatusWidth = ({ node, faults }: HostView): number =>
  faults || node?.schedulable === false ? 180 : 144;
/** The width that a master's name and its button for collapsed components take from its head. */
const MASTER_NAME_WIDTH = 126;
/** The minimum size for a master's collapsed components in one row. */
const FOLDED_ROW: Size = { w: 226, h: 20 };
const NARROW_WIDTH = 228;

function Status({ host, plan }: { readonly host: HostView; readonly plan: CardPlan }): ReactNode {
  const { parts, head, corner, tray, notice } = plan;
  const outage = useOutage(host);
  return (
    <span className="status">
      {!hasOutageInNotice(host, plan) && <OutageLabel host={host} />}
      <HostSigns host={host} />
      <MachineVersion host={host} withApi={!fitsApiVersion(parts.get("kube-apiserver"))} />
      {(!notice || host.operation) && (
        <NodeStatusLabel
          host={host}
          quiet={tray !== undefined}
          brief={
            tray !== undefined ||
            outage !== undefined ||
            (corner?.w ?? head.w - MASTER_NAME_WIDTH) < fullStatusWidth(host)
          }
        />
      )}
    </span>
  );
}

function MasterFold(props: {
  readonly host: HostView;
  readonly plan: CardPlan;
  readonly parts: HostView["processes"];
}): ReactNode {
  const { host, plan, parts } = props;
  const { pods, runtime } = plan;
  const isFree =
    useVisiblePods(host.id).length === 0 &&
    !runtime &&
    pods.w >= textScaleOf(plan.form) * FOLDED_ROW.w &&
    pods.h >= FOLDED_ROW.h;
  return <FoldedParts host={host} parts={parts} area={isFree ? pods : undefined} />;
}

export const MachineCard = memo(function MachineCard({ id, plan, places }: MachineProps): ReactNode {
  const host = useHost(id);
  const truth = useTruth();
  const leadsCloud = useCloudLeader() === id;
  if (!host) return null;
  const { form, parts, head, corner, tray, capacity } = plan;
  const isWorker = host.kind === "worker";
  const isCompact = isWorker && form === "signs";
  const folded = host.processes.filter(({ name }) => !parts.has(name));
  const running = host.processes.flatMap((one) => (truth && isStopped(one) ? [] : one.name));
  const controls = (
    <>
      {!tray && <Status host={host} plan={plan} />}
      <PowerButton host={host} />
    </>
  );
  return (
    <HostCard
      host={host}
      className={isCompact ? "machine among" : "machine"}
      style={styleVars({ "--card-height": `${plan.h}px` })}
      data-kind={host.kind}
      data-form={form}
      data-small={!isWorker && form === "signs" ? "" : undefined}
      data-open={!isCompact}
      data-narrow={plan.w < NARROW_WIDTH || undefined}
    >
      {!plan.covered && <CardLines plan={plan} running={running} leadsCloud={leadsCloud} />}
      <div className="card-head" style={styleOf(head)}>
        <HostName host={host} />
        {!isWorker && folded.length > 0 && <MasterFold host={host} plan={plan} parts={folded} />}
        {!corner && controls}
      </div>
      {corner && (
        <div className="card-corner" style={styleOf(corner)}>
          {controls}
        </div>
      )}
      <PlacedParts host={host} plan={plan} />
      <MachinePods id={id} plan={plan} places={places} />
      {capacity && <CapacityRow host={host} plan={plan} rect={capacity} />}
      {plan.chips && host.node?.chips && (
        <NodeChips chips={host.node.chips} area={plan.chips} textScale={textScaleOf(form)} />
      )}
      {plan.rejection && <VerdictNote host={id} style={styleOf(plan.rejection)} />}
      {(isWorker || plan.runtime) && <RulesSymbol host={id} rect={plan.rules} hidden={!plan.rules} />}
      {plan.notice && <FailureNotice host={host} plan={plan} area={plan.notice} />}
      {plan.countdown && (
        <div className="countdown" style={styleOf(plan.countdown)}>
          <StartupTaint host={host} />
          <HostTimer host={host} isBrief={plan.countdown.w < textScaleOf(form) * COUNTDOWN_WIDTH} />
        </div>
      )}
      {tray && (
        <div className="tray" style={styleOf(tray)}>
          {isWorker && folded.length > 0 && <FoldedParts host={host} parts={folded} />}
          {isCompact && (
            <div className="countdown">
              <StartupTaint host={host} />
              <HostTimer host={host} isBrief />
            </div>
          )}
          <Status host={host} plan={plan} />
        </div>
      )}
    </HostCard>
  );
});
