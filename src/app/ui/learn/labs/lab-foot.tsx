/** The foot of a lab: the state of the tests, and what the student does next. */
import { useEffect, type ComponentProps, type ReactNode } from "react";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { symptomText, taskMessage } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import { failsEveryTask } from "../../../labs/results";
import type { Lab, Task } from "../../../lessons/format/lab";
import { stateOfVerdict } from "../../../lessons/results/lab-record";
import { attempt } from "../../core/actions/requests";
import { isUsingKeyboard } from "../../core/hooks/focus";
import { focusPanel } from "../../core/hooks/panel-focus";
import type { LoadedLab } from "../../core/labs/lab-source";
import { NextPartButton } from "../units/next-part-button";
import { SaveResultButton } from "../homework/result-form";
import { PanelFoot } from "../panel/panel";
import { MainButton, QuietButton } from "../panel/parts";
import { useLabCluster } from "./lab-cluster";
import { openTask, showIntroduction, showLabFiles, showTasks, testMyFiles, useLab } from "./lab-store";
import { stopTests, taskStateOf, useLabTests, type LabTests } from "./lab-tests";
import { nextTaskOf, useLabPlace } from "./next-step";

interface Props {
  readonly loaded: LoadedLab;
  readonly files: readonly ManifestFile[];
}

const pressTest = (): void => attempt(labMessages().test, testMyFiles());

/** The editor would take the key, so this listens before it. */
function useTestKey(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== "Enter" || !event.shiftKey || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) pressTest();
    };
    window.addEventListener("keydown", onKey, true);
    return () => window.removeEventListener("keydown", onKey, true);
  }, []);
}

/** One entry for each verdict of the latest test, in the order of their arrival, and their sum at the end. */
function announcementsOf(lab: Lab, { arrived, results, pending }: LabTests): readonly string[] {
  const words = labMessages();
  const tested = arrived.flatMap((id) => results.get(id) ?? []);
  // The rejection has its own alert.
  if (tested.some(({ runs }) => runs.some(failsEveryTask))) return [];
  const verdicts = tested.map((result, index) => {
    const title = lab.tasks.find(({ id }) => id === result.id)?.title;
    const verdict = `${title}: ${words.states[stateOfVerdict(result)]}.`;
    return index === 0 ? `${verdict} ${taskMessage(lab, result, symptomText)}` : verdict;
  });
  const passed = tested.filter((result) => result.passed).length;
  if (tested.length === lab.tasks.length) return [...verdicts, words.passing(passed, tested.length)];
  return pending.size > 0 ? verdicts : [];
}

function Status({ loaded: { lab }, files }: Props): ReactNode {
  const words = labMessages();
  const tests = useLabTests();
  const isReady = useLabCluster((state) => state.prepared !== undefined);
  const { pending, interruption } = tests;
  const isOutdated = lab.tasks.some(({ id }) => taskStateOf(tests, id, files) === "outdated");
  const isRunning = pending.size > 0;
  const noteOf = (): string => {
    if (isRunning) return words.testing;
    if (interruption)
      return interruption === "stopped" ? words.stopped : words.cannotTest(interruption.message);
    if (!isReady) return words.preparing;
    return isOutdated ? words.changed : "";
  };
  const note = noteOf();
  return (
    <div
      className={note ? "flex w-full items-center justify-between gap-2 text-smaller text-mut" : "sr-only"}
      data-lab-status
    >
      <p className="min-w-0 wrap-anywhere">
        <span role="status" className={interruption instanceof Error ? "text-bad" : undefined}>
          {note}
        </span>
        {isRunning && ` ${words.doneOf(lab.tasks.length - pending.size, lab.tasks.length)}`}
      </p>
      {isRunning && (
        <QuietButton data-action="stop-lab-tests" onClick={stopTests}>
          {words.stop}
        </QuietButton>
      )}
      <div className="sr-only" role="log">
        {announcementsOf(lab, tests).map((text, index) => (
          <p key={index}>{text}</p>
        ))}
      </div>
    </div>
  );
}

function goToTask(id: string): void {
  openTask(id);
  showTasks(true);
  showIntroduction(false);
  if (isUsingKeyboard()) requestAnimationFrame(focusPanel);
}

type ButtonProps = ComponentProps<typeof MainButton> & { readonly "data-action": string };

const testButton = (): ButtonProps => ({
  title: labMessages().testHint,
  "aria-keyshortcuts": "Control+Shift+Enter Meta+Shift+Enter",
  "data-action": "test-lab",
  onClick: pressTest,
  children: labMessages().test,
});

const taskButton = ({ tasks }: Lab, task: Task): ButtonProps => ({
  "data-action": "next-task",
  onClick: () => goToTask(task.id),
  children: task === tasks[0] ? labMessages().firstTask : labMessages().nextTask,
});

export function LabFoot({
  loaded,
  files,
  openId,
}: Props & { readonly openId: string | undefined }): ReactNode {
  const { key, lab } = loaded;
  const words = labMessages();
  const showsTasks = useLab((state) => state.showsTasks);
  const { unit, isHomework } = useLabPlace(key);
  const next = useLabTests((tests) => nextTaskOf(lab, tests, files, openId));
  const isFinished = next === undefined;
  const isTestMain = !isFinished && next.id === openId;
  const successor = isHomework ? undefined : unit;
  useTestKey();
  return (
    <PanelFoot>
      <Status loaded={loaded} files={files} />
      <QuietButton
        className="sm:hidden"
        data-lab-toggle
        data-panel-focus={!showsTasks || undefined}
        onClick={() => (showsTasks ? attempt(words.showWork, showLabFiles(loaded)) : showTasks(true))}
      >
        {showsTasks ? words.showWork : words.tasks}
      </QuietButton>
      {!isTestMain && <QuietButton {...testButton()} />}
      {/* One element, so that its dialog stays open when the last task passes. */}
      <SaveResultButton
        as={isFinished && !successor ? MainButton : QuietButton}
        getWork={() => ({ id: key, lab, files })}
      />
      {/* One element, so that it keeps the focus when a task passes. */}
      {next && <MainButton {...(isTestMain ? testButton() : taskButton(lab, next))} />}
      {isFinished && successor && <NextPartButton after={{ unit: successor, kind: "lab" }} />}
    </PanelFoot>
  );
}
