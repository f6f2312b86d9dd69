/** Card of a master or worker, with its components positioned by a `CardPlan`. */
import { memo } from "react";
import type { ReactNode } from "react";
import type { HostView } from "../../../../worker/protocol/protocol";
import { styleVars } from "../../../core/components/style-vars";
import { styleOf } from "../../shared/kit/geometry";
import { Machine } from "../../shared/kit/machine";
import { useOutage } from "../../shared/kit/machine-state";
import { MachineStatus, StartupTaint, UncordonButton } from "../../shared/kit/machine-status";
import { useHost, useTruth } from "../../shared/use-scene";
import { hasOutageInNotice } from "../layout/card-extras";
import { textScaleOf, type CardPlan } from "../layout/card-plans";
import { MachinePods, type MachineProps } from "../pods/machine-pods";
import { useCloudLeader } from "../wires/use-control-wires";
import { CapacityRow } from "./capacity-row";
import { CardLines } from "./card-lines";
import { FailureNotice } from "./failure";
import { FoldedParts } from "./folded-parts";
import { HostTimer } from "./host-timer";
import { NodeChips } from "./node-chips";
import { fitsApiVersion, PlacedParts } from "./placed-parts";
import { isStopped } from "./process-attributes";
import { RulesSymbol } from "./rules-symbol";
import { VerdictNote } from "./verdicts";
import { MachineVersion } from "./version-label";

/** Minimum widths: of a countdown and of a status with whole words, for the smallest text; of a head; and of a card. */
const WIDTH = {
  countdown: 155,
  status: 150,
  twoTruths: 200,
  oneWord: 130,
  nameAndPower: 112,
  largeName: 124,
  narrowCard: 228,
};

function Status({ host, plan }: { readonly host: HostView; readonly plan: CardPlan }): ReactNode {
  const { parts, head, corner, tray, notice, form } = plan;
  const scale = textScaleOf(form);
  const width = ((tray ?? corner)?.w ?? head.w - scale * WIDTH.nameAndPower) / scale;
  const isFull =
    width >= WIDTH[useOutage(host) ? "twoTruths" : "status"] &&
    // The Uncordon button stands beside containerd's label, if there is one.
    !(plan.countdown && host.node?.schedulable === false);
  return (
    <span className="status">
      {!hasOutageInNotice(plan) && (
        <MachineStatus
          host={host}
          density={isFull ? "full" : width >= WIDTH.oneWord || !tray ? "brief" : "tight"}
          nodeStatus={notice ? "never" : plan.runtime && !tray ? "always" : "unusual"}
        />
      )}
      <MachineVersion host={host} withApi={!fitsApiVersion(parts.get("kube-apiserver"))} />
    </span>
  );
}

export const MachineCard = memo(function MachineCard({ id, plan, places }: MachineProps): ReactNode {
  const host = useHost(id);
  const truth = useTruth();
  const leadsCloud = useCloudLeader() === id;
  if (!host) return null;
  const { form, head, corner, tray, capacity, countdown } = plan;
  const isWorker = host.kind === "worker";
  const isCompact = isWorker && form === "signs";
  const running = host.processes.flatMap((one) => (truth && isStopped(one) ? [] : one.name));
  const status = <Status host={host} plan={plan} />;
  return (
    <Machine
      host={host}
      className={isCompact ? "machine among" : "machine"}
      style={styleVars({ "--card-height": `${plan.h}px` })}
      headStyle={styleOf(head)}
      detail={!tray && !corner && status}
      status={null}
      data-kind={host.kind}
      data-form={form}
      data-large-name={(form !== "signs" && head.w >= WIDTH.largeName) || undefined}
      data-open={!isCompact}
      data-narrow={plan.w < WIDTH.narrowCard || undefined}
    >
      {!plan.covered && <CardLines plan={plan} running={running} leadsCloud={leadsCloud} />}
      {corner && !tray && (
        <div className="card-corner" style={styleOf(corner)}>
          {status}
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
      {countdown && (
        <div className="countdown" style={styleOf(countdown)}>
          <StartupTaint host={host} />
          <HostTimer host={host} isBrief={countdown.w < textScaleOf(form) * WIDTH.countdown} />
          <UncordonButton host={host} />
        </div>
      )}
      {tray && (
        <div className="tray" style={styleOf(tray)}>
          {isCompact && <StartupTaint host={host} />}
          {isCompact && !plan.notice && <HostTimer host={host} isBrief />}
          {status}
        </div>
      )}
      <FoldedParts host={host} plan={plan} />
    </Machine>
  );
});
