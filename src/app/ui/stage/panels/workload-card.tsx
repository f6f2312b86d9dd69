/** The content of a workload's card: its name, its counts and its scaling control, above its milestones. */
import { useMemo, useState } from "react";
import type { ReactNode } from "react";
import { ChevronDown } from "lucide-react";
import { text } from "../../../i18n/text";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { isScalable } from "../../actions/requests";
import { usePendingReplicas } from "../../actions/scaling";
import { Button } from "../../components/button";
import { sceneOf, useCluster } from "../../store/cluster-store";
import { podsSelector } from "../../store/indexed-scene";
import { tallyOf, type Tally } from "../../store/milestones";
import { inspect } from "../../store/navigation";
import { useWorkloadLetter } from "../pods/workload-letters";
import { entityMark } from "../selection/entity";
import { useTruth } from "../use-scene";
import { MilestoneRows } from "./milestone-rows";
import { Scaler } from "./scaler";

interface OfWorkload {
  readonly workload: WorkloadView;
}

function Title({ workload: { id, kind, name } }: OfWorkload): ReactNode {
  const sign = useWorkloadLetter(id);
  return (
    <div className="flex items-center gap-[0.4em]">
      {sign !== "" && <b className="sign">{sign}</b>}
      <button
        type="button"
        className="mono workload-name truncate"
        data-entity={entityMark("workload", id)}
        title={`${kind} ${name}`}
        onDoubleClick={() => inspect({ kind: "workload", id })}
      >
        {name}
      </button>
    </div>
  );
}

/** A Job runs to completion, so show completions instead of replica counts. */
export function JobCard({ workload }: OfWorkload): ReactNode {
  const done = useCluster((state) => {
    const pods = sceneOf(state)?.pods;
    return workload.pods.filter((uid) => pods?.[uid]?.look === "succeeded").length;
  });
  return (
    <div className="ledger-head">
      <Title workload={workload} />
      <p className="text-mut">{text.ledger.job(done, workload.want)}</p>
    </div>
  );
}

interface SummaryProps extends OfWorkload {
  readonly milestones: Tally["rows"];
  readonly hidden: boolean;
}

/** "2 responding · 3 reported": the actual count, and the one that explains a difference. */
function Summary({ workload, milestones, hidden }: SummaryProps): ReactNode {
  const truth = useTruth();
  const { id, want, believedReady, reallyReady } = workload;
  const pending = usePendingReplicas((byWorkload) => byWorkload[id]) ?? want;
  const { counted, pendingScale } = text.ledger;
  const gap = milestones.find(({ isGap }) => isGap);
  const showsReported =
    !truth || (believedReady !== reallyReady && believedReady !== milestones.at(-1)?.count);
  const repeatsCount = truth ? gap?.count === reallyReady && gap.name === "running" : gap?.name === "ready";
  const showsGap = gap && !repeatsCount && !(truth && showsReported);
  return (
    <p hidden={hidden} className={gap ? "font-semibold text-gold" : "text-mut"}>
      {truth && (
        <>
          <span data-count="actual">{reallyReady}</span> {counted.responding}
        </>
      )}
      <span hidden={!showsReported}>
        {truth && " · "}
        <span data-count="believed">{believedReady}</span> {truth ? counted.reported : counted.ready}
      </span>
      {pending === want
        ? showsGap && ` · ${gap.count} ${counted[gap.name]}`
        : !hidden && ` · ${pendingScale(want, pending)}`}
    </p>
  );
}

interface CardProps extends OfWorkload {
  readonly isCompact: boolean;
  readonly isFocused: boolean;
}

export function WorkloadCard({ workload, isCompact, isFocused }: CardProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(false);
  const isOpen = isCompact ? isExpanded : isFocused;
  const selectPods = useMemo(() => podsSelector(workload.pods), [workload.pods]);
  const pods = useCluster((state) => selectPods(sceneOf(state)));
  const truth = useTruth();
  const tally = useMemo(() => tallyOf(workload, pods, truth), [workload, pods, truth]);
  return (
    <>
      <div className="ledger-head">
        <Title workload={workload} />
        <Summary workload={workload} milestones={tally.rows} hidden={isOpen} />

        <span className="flex items-center">
          <span data-count="desired">
            {isScalable(workload.kind) ? (
              <Scaler workload={workload} />
            ) : (
              <b className="px-1 text-[1.4em]">{workload.want}</b>
            )}
          </span>
          {isCompact && (
            <Button
              icon
              small
              tone="plain"
              className="-mr-1 ml-1 flex-none"
              label={text.ledger.expand(workload.name)}
              aria-expanded={isOpen}
              data-action="milestones"
              onClick={() => setIsExpanded(!isOpen)}
            >
              <ChevronDown size="1.2em" />
            </Button>
          )}
        </span>
      </div>
      {isOpen && <MilestoneRows workload={workload} pods={pods} tally={tally} />}
    </>
  );
}
