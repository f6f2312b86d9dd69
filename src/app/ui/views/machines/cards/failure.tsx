/** The two truths about a failed machine: what has happened to it, and what Kubernetes believes. */
import type { ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { HostView } from "../../../../worker/protocol/protocol";
import { ComponentIcon } from "../../../core/components/component-icon";
import { useCluster } from "../../../core/scene/cluster-store";
import { styleOf, type Rect } from "../../shared/kit/geometry";
import { useTruth } from "../../shared/use-scene";
import { textScaleOf, textSizeOf, type CardPlan } from "../layout/card-plans";
import { HostTimer } from "./host-timer";
import { isStopped } from "./process-attributes";

type Outage = "noPower" | "frozen" | "cutOff" | "noKubelet";

/** @param isBuilding the cluster started empty, so a kubelet that does not run is an empty slot */
export function outageOf(
  { powered, faults, isCutOff, node, processes, operation }: HostView,
  isBuilding = false,
): Outage | undefined {
  if (!powered) return "noPower";
  if (faults?.includes("machine-frozen")) return "frozen";
  if (isCutOff) return "cutOff";
  // A kubelet that starts with its machine has not failed.
  const isKubeletDown = processes.some((one) => one.name === "kubelet" && isStopped(one) && !one.starting);
  return node && !operation && !isBuilding && isKubeletDown ? "noKubelet" : undefined;
}

export function useOutage(host: HostView): Outage | undefined {
  const isBuilding = useCluster((state) => state.config.empty === true);
  return useTruth() ? outageOf(host, isBuilding) : undefined;
}

export function OutageLabel({ host }: { readonly host: HostView }): ReactNode {
  const outage = useOutage(host);
  return (
    outage && (
      <b className="outage" data-outage={outage}>
        {text.stage[outage]}
      </b>
    )
  );
}

/** A narrow worker that is off has no room for the outage beside its name or below its pods. */
export const hasOutageInNotice = ({ kind }: HostView, { tray, covered }: CardPlan): boolean =>
  kind === "worker" && tray !== undefined && covered !== undefined;

/** The minimum widths of the notice for its whole sentence, and for the icons of the stopped components. */
const WIDTH = { sentence: 215, icons: 190 };

interface NoticeProps {
  readonly host: HostView;
  readonly plan: CardPlan;
  readonly area: Rect;
}

export function FailureNotice({ host, plan, area }: NoticeProps): ReactNode {
  const { form, covered, countdown } = plan;
  const word = host.node?.word;
  const width = area.w / textScaleOf(form);
  const lines = Math.floor(area.h / (textSizeOf(form) + 3));
  const { belief } = text.stage;
  return (
    <div className="failure-notice" style={styleOf(area)} data-one-line={lines < 2 || undefined}>
      {covered && host.kind === "master" && lines > 2 && (
        <p className="text-mut">
          {width >= WIDTH.icons &&
            covered.map((name) => plan.parts.has(name) && <ComponentIcon key={name} name={name} />)}
          {text.stage.allStopped}
        </p>
      )}
      {word && (
        <p data-belief={word}>
          {width < WIDTH.sentence ? belief.brief : word === "Ready" ? belief.still : belief.now} <b>{word}</b>
        </p>
      )}
      {hasOutageInNotice(host, plan) ? (
        <p className="justify-between">
          <OutageLabel host={host} />
          {!countdown && <HostTimer host={host} isBrief />}
        </p>
      ) : (
        !countdown && <HostTimer host={host} isBrief={lines < 2 || width < WIDTH.icons} />
      )}
    </div>
  );
}
