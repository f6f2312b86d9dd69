/** The name in the workload bar, and the list of the other workloads that it opens. */
import { ChevronDown, X } from "lucide-react";
import { useState } from "react";
import type { KeyboardEvent as ReactKeyboardEvent, MouseEvent, ReactNode, SyntheticEvent } from "react";
import { text } from "../../../i18n/text";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { Button } from "../../core/components/button";
import { entityMark } from "../../core/navigation/entity-mark";
import { select } from "../../core/navigation/navigation";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useProblems } from "../../core/scene/problems";
import { workloadIdOf } from "../shared/focus";
import { chooseWorkload, useFocusedWorkload } from "../shared/focused-workload";
import { WorkloadSign } from "../shared/kit/workload-sign";
import { useWorkloadLetter } from "../shared/workload-letters";
import { Ledger } from "./ledger";
import { Rollout } from "./milestone-rows";
import { useDismiss } from "./use-dismiss";
import { usePods, useQualifier } from "./workload-card";

export interface List {
  readonly focused: string;
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
}

interface ListProps {
  readonly workload?: WorkloadView | undefined;
  readonly list: List;
}

const LIST_ID = "workload-list";
const BUTTON = `[aria-controls=${LIST_ID}]`;

/** The focus stays while the list is open, so that no row moves under the pointer. */
export function useWorkloadList(): List {
  const focused = useFocusedWorkload();
  const [held, setHeld] = useState<string>();
  const isOpen = held !== undefined;
  const kept = useCluster((state) => sceneOf(state)?.workloads[held ?? ""]?.id);
  useDismiss(isOpen, `#${LIST_ID}, ${BUTTON}, .menu, .bar-workload :focus-visible`, (isByKey) => {
    if (isByKey) returnFocus();
    setHeld(undefined);
  });
  return { focused: kept ?? focused, isOpen, setOpen: (opens) => setHeld(opens ? focused : undefined) };
}

function returnFocus(): void {
  if (document.activeElement?.closest(`#${LIST_ID}`)) document.querySelector<HTMLElement>(BUTTON)?.focus();
}

/** The number of the user's other workloads that have a problem. */
function useFailingOthers(focused: string): number {
  const problems = useProblems();
  return useCluster((state) => {
    const scene = sceneOf(state);
    if (!scene || !problems) return 0;
    const ids = problems.flatMap(({ severity, system, subject }) =>
      severity === "progress" || system ? [] : workloadIdOf(scene, subject.id),
    );
    return new Set(ids.filter((id) => id !== focused && scene.workloads[id])).size;
  });
}

/** The entity's own handlers would select it. */
const stopPropagation = (event: SyntheticEvent): void => event.stopPropagation();

function keepButtonKeys(event: ReactKeyboardEvent): void {
  if (event.key === "Enter" || event.key === " ") stopPropagation(event);
}

export function ListButton({ workload, list }: ListProps): ReactNode {
  const sign = useWorkloadLetter(list.focused);
  const qualifier = useQualifier(list.focused);
  const failing = useFailingOthers(list.focused);
  return (
    <button
      type="button"
      className="bar-name flex min-h-[1.5em] min-w-0 items-center gap-[0.2em] font-semibold *:not-[span]:flex-none"
      data-entity={workload && entityMark("workload", workload.id)}
      data-action="workloads"
      title={workload && `${workload.kind} ${workload.name}`}
      aria-expanded={list.isOpen}
      aria-controls={LIST_ID}
      onMouseDown={(event) => event.preventDefault()}
      onKeyDown={keepButtonKeys}
      onClick={(event) => {
        stopPropagation(event);
        list.setOpen(!list.isOpen);
      }}
    >
      {sign !== "" && <WorkloadSign sign={sign} />}
      {workload ? (
        <span translate="no" className="mono max-w-[11em] truncate">
          {workload.name}{" "}
          {qualifier && <small className="font-sans text-[1em] font-normal text-mut">{qualifier}</small>}
        </span>
      ) : (
        text.ledger.none
      )}
      <ChevronDown size="0.9em" aria-hidden />
      {failing > 0 && (
        <b
          className="flex items-center rounded-sm bg-bad pr-[0.25em] pl-[0.1em] text-bg"
          role="img"
          aria-label={text.ledger.failing(failing)}
        >
          <X size="0.8em" strokeWidth={3.5} aria-hidden />
          {failing}
        </b>
      )}
    </button>
  );
}

const OwnRollout = ({ workload }: { readonly workload: WorkloadView }): ReactNode => (
  <Rollout workload={workload} pods={usePods(workload)} />
);

export function WorkloadList({ workload, list }: ListProps): ReactNode {
  // A click on a row, or on its button for the milestones, brings its workload into the bar.
  const onClickCapture = (event: MouseEvent): void => {
    const { target } = event;
    if (!(target instanceof Element) || target.closest(".scaler")) return;
    const id = target.closest("[data-workload]")?.getAttribute("data-workload");
    if (!id && !target.closest("button")) return;
    returnFocus();
    list.setOpen(false);
    if (!id) return;
    stopPropagation(event);
    chooseWorkload(id);
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- it only delegates for its buttons
    <div
      id={LIST_ID}
      className="workload-list bar-dropdown"
      hidden={!list.isOpen}
      onClickCapture={onClickCapture}
      onKeyDown={keepButtonKeys}
    >
      {workload && (
        <Button
          className="mb-1"
          data-action="workload-actions"
          onClick={() => select({ kind: "workload", id: workload.id })}
        >
          {text.ledger.actionsOf(workload.name)}
        </Button>
      )}
      {workload && list.isOpen && <OwnRollout workload={workload} />}
      <Ledger except={workload?.id ?? ""} />
    </div>
  );
}
