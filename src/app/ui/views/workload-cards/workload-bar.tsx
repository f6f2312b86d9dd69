/** The bar above the view: the focused workload's name, its scaling control, and its milestones from left to right. */
import { clsx } from "clsx";
import { useState, type ReactNode } from "react";
import { text } from "../../../i18n/text";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { entityHandlers } from "../selection/entity";
import { isBatch, useFocusedWorkload } from "../shared/focused-workload";
import { useSelected } from "../shared/use-scene";
import { AddButton, useIsUnbuilt, WorkloadRow } from "./ledger";
import { MilestoneRows } from "./milestone-rows";
import { Desired, ExpandButton, JobSummary, ProgressNote, Summary, usePods, useTally } from "./workload-card";
import { ListButton, useWorkloadList, WorkloadList, type List } from "./workload-list";

/** In a lower window, the map needs the height more than the bar does. */
const MIN_WINDOW_HEIGHT = 700;

interface FocusedProps {
  readonly workload: WorkloadView;
  readonly list: List;
  /** The button that expands a bar of one line. */
  readonly children: ReactNode;
}

function Focused({ workload, list, children }: FocusedProps): ReactNode {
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
          {children}
        </>
      )}
    </div>
  );
}

/** @param isLow the view is short of height, so the bar takes one line until it is expanded */
export function WorkloadBar(props: { readonly isLow: boolean }): ReactNode {
  const [, height = 0] = useWindowSize();
  const [isExpanded, setIsExpanded] = useState(false);
  const isLow = props.isLow || height < MIN_WINDOW_HEIGHT;
  const list = useWorkloadList();
  const workload = useCluster((state) => sceneOf(state)?.workloads[list.focused]);
  const isUnbuilt = useIsUnbuilt();
  const isStarting = useCluster((state) => sceneOf(state) === null);
  return (
    <section
      className="workload-bar"
      aria-label={text.ledger.bar}
      data-one-line={(isLow && !isExpanded) || undefined}
      {...entityHandlers}
    >
      {workload ? (
        <Focused workload={workload} list={list}>
          {isLow && (
            <ExpandButton
              workload={workload}
              isOpen={isExpanded}
              onToggle={() => setIsExpanded(!isExpanded)}
            />
          )}
        </Focused>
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
