/** A rollout in the workload bar: the old pods beside the new ones, each filled once it is ready. */
import { ArrowRight } from "lucide-react";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import type { PodView, WorkloadView } from "../../../worker/protocol/protocol";
import { PodStateIcon } from "../../core/components/glyphs";
import { isAbnormal, isFilled, lookOf, podLookAttributes, shapeOf } from "../shared/kit/pod-state";
import { useTruth } from "../shared/use-scene";
import { rolloutGroupsOf } from "./rollout-groups";

/** With more pods in all, numbers replace them. */
const MAX_MARKS = 14;

export interface RolloutLineProps {
  readonly workload: WorkloadView;
  readonly pods: readonly PodView[];
}

export function RolloutLine({ workload, pods }: RolloutLineProps): ReactNode {
  const truth = useTruth();
  const groups = rolloutGroupsOf(workload, pods);
  const isCrowded = workload.maxTotal > MAX_MARKS || pods.length > 2 * MAX_MARKS;
  const mark = (pod: PodView): ReactNode =>
    pod.version && isFilled(pod, truth) ? (
      <i key={pod.uid} className="size-[0.95em] flex-none" data-shape={shapeOf(pod.version)} />
    ) : (
      <i key={pod.uid} className="pod size-[0.95em]" data-level="dot" {...podLookAttributes(pod, truth)}>
        {pod.look !== "not-ready" && isAbnormal(pod, truth) && <PodStateIcon look={lookOf(pod, truth)} />}
      </i>
    );
  return groups.map(({ label, isNew, pods: own }) => {
    const ready = own.filter((pod) => isFilled(pod, truth)).length;
    return (
      <span
        key={label}
        className="flex flex-none items-center gap-[0.2em] pr-[0.2em] font-semibold"
        role="img"
        aria-label={text.release.readyOf(label, ready, own.length)}
        data-rollout={isNew ? "new" : "old"}
      >
        {isNew && groups.length > 1 && <ArrowRight size="0.9em" className="mr-[0.2em] text-mut" />}
        <span translate="no" className="mr-[0.1em] max-w-[8em] truncate">
          {label}
        </span>
        {own.slice(0, isCrowded ? 1 : undefined).map(mark)}
        {isCrowded && <span className="font-normal tabular-nums">{`${ready}/${own.length}`}</span>}
      </span>
    );
  });
}
