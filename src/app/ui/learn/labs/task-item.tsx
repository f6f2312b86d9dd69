/** One task: its state, and while it is open, its text, results and help. */
import { clsx } from "clsx";
import { ChevronRight, Circle, CircleCheck, CircleEllipsis, CircleHelp, CircleX } from "lucide-react";
import { useEffect, useRef, useState, type ReactNode } from "react";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { taskMessage } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import { failsEveryTask, type RunResult } from "../../../labs/results";
import type { Lab, Task } from "../../../lessons/format/lab";
import { attempt } from "../../core/actions/requests";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { intoView } from "../../core/hooks/into-view";
import { isWatchable, type TerminalOptions } from "../../core/labs/watched-run";
import { useLabCluster } from "./lab-cluster";
import { openTask, watchFailure } from "./lab-store";
import { taskStateOf, useLabTests, wasTested, type TaskState } from "./lab-tests";
import { LabText } from "./lab-text";
import { RunList } from "./run-list";
import { HelpButton, Hints, Solution } from "./task-help";

interface Props {
  readonly lab: Lab;
  readonly task: Task;
  readonly files: readonly ManifestFile[];
}

const COLOURS: Readonly<Record<TaskState, string>> = {
  untested: "text-dim",
  running: "text-mut",
  passed: "text-good",
  failed: "text-bad",
  untestable: "text-mut",
  outdated: "text-dim",
};

function TaskDetails({ lab, task, files, state }: Props & { readonly state: TaskState }): ReactNode {
  const words = labMessages();
  const result = useLabTests(({ results }) => results.get(task.id));
  const pending = useLabTests((tests) => tests.pending.get(task.id));
  // The way back needs a cluster whose setup has ended.
  const isReady = useLabCluster(({ prepared }) => prepared !== undefined);
  const [chosen, choose] = useState<RunResult>();
  const runs = (pending ?? result?.runs ?? []).filter(
    (run) => !failsEveryTask(run) && run.failure?.kind !== "untested",
  );
  const failed = runs.find((run) => run === chosen) ?? runs.find(isWatchable);
  const watch = (terminal?: TerminalOptions): void => {
    if (failed && isReady) attempt(words.watch, watchFailure(lab, result?.files ?? files, failed, terminal));
  };
  return (
    <div className="grid grid-cols-1 gap-2 px-3 pb-3 text-smaller leading-[1.35]">
      <LabText text={task.text} />
      <RunList
        lab={lab}
        runs={runs}
        shown={failed}
        isOutdated={state === "outdated"}
        hasNote={result?.passedBefore === true}
        onChoose={choose}
        onRunCommand={isReady ? (hidesCause) => watch({ hidesCause }) : undefined}
      />
      {!pending && result?.untested && (
        <p
          className={clsx("border-l-2 border-line2 pl-2 wrap-anywhere", state === "outdated" && "text-mut")}
          data-untestable
        >
          {taskMessage(lab, result)}
        </p>
      )}
      {failed && result?.passedBefore && (
        <p className="border-l-2 border-line2 pl-2" data-side-effect>
          {words.passedBefore} {words.allFiles}
        </p>
      )}
      <div className="flex flex-wrap gap-2 not-has-[button]:absolute">
        {failed && (
          <Button data-action="watch-failure" aria-disabled={!isReady} onClick={ignoreDoubleClick(watch)}>
            {words.watch}
          </Button>
        )}
        <Hints task={task} />
        <HelpButton task={task} />
      </div>
      <Solution task={task} files={files} />
    </div>
  );
}

export function TaskItem({ isOpen, ...props }: Props & { readonly isOpen: boolean }): ReactNode {
  const { task, files } = props;
  const words = labMessages();
  const state = useLabTests((tests) => taskStateOf(tests, task.id, files));
  const result = useLabTests(({ results }) => results.get(task.id));
  const passed = wasTested(result) ? result.passed : undefined;
  const shown = passed === undefined && state !== "running" ? "untested" : state;
  const NotPassed = result?.untested ? CircleHelp : CircleX;
  const Icon =
    state === "running" ? CircleEllipsis : passed === undefined ? Circle : passed ? CircleCheck : NotPassed;
  const item = useRef<HTMLLIElement>(null);
  const wasOpen = useRef(false);
  const isRunning = state === "running";
  useEffect(() => {
    // A task comes into view when it opens, and when it gets its result.
    if (isOpen && !wasOpen.current) {
      intoView(item.current);
      // The message comes last, in case the column is too low for both.
      for (const part of ["[data-action=watch-failure]", "[data-failure], [data-untestable]"])
        intoView(item.current?.querySelector(part));
    }
    wasOpen.current = isOpen && !isRunning;
  }, [isOpen, isRunning]);
  return (
    <li
      ref={item}
      className={clsx("-mx-2 rounded-md buttons:text-ink", isOpen && "bg-card2 [&_pre]:bg-bg2")}
      data-task={task.id}
      data-task-result={state === "untested" ? undefined : state}
    >
      <h3>
        <button
          type="button"
          className="flex w-full items-start gap-2 rounded-md px-3 py-2 text-left -outline-offset-2 hover:bg-card2"
          aria-expanded={isOpen}
          data-panel-focus={isOpen || undefined}
          onClick={() => openTask(isOpen ? undefined : task.id)}
        >
          <Icon size="1.25em" className={clsx("mt-0.5 flex-none", COLOURS[shown])} aria-hidden />
          <span className="min-w-0 flex-1 wrap-anywhere">{task.title}</span>{" "}
          <small
            className={shown === "outdated" || shown === "untestable" ? "mt-0.5 font-normal" : "sr-only"}
          >
            {words.states[shown]}
          </small>
          <ChevronRight
            size="1.1em"
            className={clsx("mt-1 flex-none text-mut", isOpen && "rotate-90")}
            aria-hidden
          />
        </button>
      </h3>
      {isOpen && <TaskDetails {...props} state={state} />}
    </li>
  );
}
