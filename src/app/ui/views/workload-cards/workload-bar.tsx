/** The bar above the view: the focused workload's name, its scaling control, and its state. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { entityHandlers } from "../selection/entity";
import { isBatch, useFocusedWorkload } from "../shared/focused-workload";
import { useSelected } from "../shared/use-scene";
import { BarMilestones } from "./bar-milestones";
import { keepFocusInside } from "./keep-focus";
import { AddButton, useIsUnbuilt, WorkloadRow } from "./ledger";
import { Desired, JobSummary, ProgressNote } from "./workload-card";
import { ListButton, useWorkloadList, WorkloadList, type List } from "./workload-list";

interface FocusedProps {
  readonly workload: WorkloadView;
  readonly list: List;
}

function Focused({ workload, list }: FocusedProps): ReactNode {
  const isSelected = useSelected("workload", workload.id);
  const epoch = useCluster((state) => state.epoch);
  return (
    <div className="bar-workload" data-workload={workload.id}>
      <div className={clsx("bar-head", isSelected && "selected")}>
        <ListButton workload={workload} list={list} />
        {!isBatch(workload) && <Desired workload={workload} />}
      </div>
      {isBatch(workload) ? (
        <div className="bar-notes">
          <JobSummary workload={workload} />
          <ProgressNote workload={workload} />
        </div>
      ) : (
        <BarMilestones key={`${epoch} ${workload.id}`} workload={workload} />
      )}
    </div>
  );
}

export function WorkloadBar(): ReactNode {
  const list = useWorkloadList();
  const workload = useCluster((state) => sceneOf(state)?.workloads[list.focused]);
  const isUnbuilt = useIsUnbuilt();
  const isStarting = useCluster((state) => sceneOf(state) === null);
  return (
    <section ref={keepFocusInside} className="workload-bar" aria-label={text.ledger.bar} {...entityHandlers}>
      {workload ? (
        <Focused workload={workload} list={list} />
      ) : (
        <div className="bar-workload pl-[0.5em] text-mut">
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
