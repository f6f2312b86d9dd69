/** The bar above the view: the focused workload's name, its scaling control, and its milestones from left to right. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { entityHandlers } from "../selection/entity";
import { isBatch, useFocusedWorkload } from "../shared/focused-workload";
import { useSelected } from "../shared/use-scene";
import { AddButton, useIsUnbuilt, WorkloadRow } from "./ledger";
import { MilestoneRows } from "./milestone-rows";
import { Desired, JobSummary, ProgressNote, Summary, usePods, useTally } from "./workload-card";
import { ListButton, useWorkloadList, WorkloadList, type List } from "./workload-list";

interface FocusedProps {
  readonly workload: WorkloadView;
  readonly list: List;
}

function Focused({ workload, list }: FocusedProps): ReactNode {
  const pods = usePods(workload);
  const tally = useTally(workload, pods);
  const isSelected = useSelected("workload", workload.id);
  return (
    <div className="bar-workload" data-workload={workload.id}>
      <div className={clsx("bar-head", isSelected && "selected")}>
        <div>
          <ListButton workload={workload} list={list} />
          {!isBatch(workload) && <Desired workload={workload} />}
        </div>
        <ProgressNote workload={workload} />
      </div>
      {isBatch(workload) ? (
        <JobSummary workload={workload} />
      ) : (
        <>
          <Summary workload={workload} milestones={tally.rows} hidden />
          <MilestoneRows workload={workload} pods={pods} tally={tally} isInBar />
        </>
      )}
    </div>
  );
}

export function WorkloadBar(_props: { readonly isLow?: boolean }): ReactNode {
  const list = useWorkloadList();
  const workload = useCluster((state) => sceneOf(state)?.workloads[list.focused]);
  const isUnbuilt = useIsUnbuilt();
  const isStarting = useCluster((state) => sceneOf(state) === null);
  return (
    <section className="workload-bar" aria-label={text.ledger.bar} data-one-line {...entityHandlers}>
      {workload ? (
        <Focused workload={workload} list={list} />
      ) : (
        <div className="bar-workload" data-empty>
          {!isStarting && <ListButton list={list} />}
          {!isUnbuilt && <AddButton />}
        </div>
      )}
      <WorkloadList workload={workload} list={list} />
    </section>
  );
}

/** A slide has the focused workload's card among its controls. */
export function SlideWorkload(): ReactNode {
  const [width = 0] = useWindowSize();
  return (
    <ul className="slide-workload ledger" style={{ zoom: sideScale(width) }} {...entityHandlers}>
      <WorkloadRow id={useFocusedWorkload()} />
    </ul>
  );
}
