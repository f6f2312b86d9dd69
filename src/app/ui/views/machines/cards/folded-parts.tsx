import type { ReactNode } from "react";
import type { HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useBoard } from "../../../core/session/board";
import { useSelected, useSelectedOf, useTruth } from "../../shared/use-scene";
import { styleOf, type Size } from "../../shared/kit/geometry";
import { isRunning } from "../../shared/kit/machine-state";
import { useVisiblePods } from "../../shared/pod-visibility";
import { textScaleOf, type CardPlan } from "../layout/card-plans";
import { isStopped } from "./process-attributes";
import { ProcessBox } from "./process-box";

/** The minimum size for a master's collapsed components in one row on its card. */
const ROW: Size = { w: 226, h: 19 };

/** Components that the plan does not place. They show when narrated, outlined or stopped, or on a selection. */
export function FoldedParts({ host, plan }: { readonly host: HostView; readonly plan: CardPlan }): ReactNode {
  const parts = host.processes.filter(({ name }) => !plan.parts.has(name));
  const { pods, runtime, form } = plan;
  const isOnCard =
    useVisiblePods(host.id).length === 0 &&
    host.kind === "master" &&
    !runtime &&
    pods.w >= textScaleOf(form) * ROW.w &&
    pods.h >= ROW.h;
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
    (isHostSelected && (host.powered || !truth)) ||
    isNarrated ||
    isPointed ||
    parts.some((part) => part.id === selected || (truth && isRunning(host) && needsAttention(part)));
  if (parts.length === 0) return null;
  return (
    <div
      className="folded"
      hidden={!isOpen}
      data-on-card={isOnCard || undefined}
      style={isOnCard ? styleOf(pods) : undefined}
    >
      {parts.map((process) => (
        <ProcessBox key={process.id} process={process} rect={undefined} form="small" />
      ))}
    </div>
  );
}
