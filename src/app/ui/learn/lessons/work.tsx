/** The task phase of a step: instructions, checks and optional help. */
import { clsx } from "clsx";
import { FastForward, Split, Square } from "lucide-react";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { isBreakQuestion, type Step } from "../../../lessons/format/lesson";
import type { Verdict } from "../../../lessons/judge/check-evaluator";
import { attempt } from "../../core/actions/requests";
import { openWhatIf } from "../../core/actions/what-if";
import { Button } from "../../core/components/button";
import { revealAndKeepInView, keepInView, scrollColumnToTop } from "../../core/hooks/into-view";
import { isHeld, sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { onSlowPaint } from "../../core/scene/ticker";
import { useIsOpen } from "../../core/navigation/navigation";
import { Goals, type ShownGoal } from "../panel/goals";
import { PanelFoot } from "../panel/panel";
import { FootNote, MainButton, Notice, QuietButton, Section } from "../panel/parts";
import { showFaultPollResults } from "./fault-poll";
import { describesLearnerCommand, isGoalHidden } from "./goal-visibility";
import { MistakeNotice } from "./notes";
import { SECOND } from "../../core/moves/moves";
import { pauseFastForward } from "./fast-forward";
import { fastForwardStep, resumeWork, showMe, currentConditionContext } from "./player";
import { revealHint, type PlayerState } from "./player-state";
import { LessonText } from "./lesson-text";
import { formatCommandProblem, formatConditionProgress } from "./value";
import { withUnbrokenUnits } from "../../../i18n/units";
import { lessonMessages } from "./messages";

/**
 * Freezes the verdicts on the cluster while a caption is shown or about to be, so that they match its frame. Those on
 * the learner's commands follow the terminal, which does not wait for captions.
 */
function useVerdicts({ checks }: Step, { verdicts, phase }: PlayerState): readonly (Verdict | undefined)[] {
  const held = useCluster((state) => isHeld(state) || state.clock.aheadOfBeat === true) && phase === "work";
  const [seen, setSeen] = useState(verdicts);
  if (!held && seen !== verdicts) setSeen(verdicts);
  return checks.map(({ condition }, i) => (held && !describesLearnerCommand(condition) ? seen : verdicts)[i]);
}

/** True while the last action is a Stop or Start that has not taken effect on the stage. */
function isStartStopPending(state: ClusterState): boolean {
  const action = state.clock.marks.findLast(({ isRead }) => !isRead)?.deed;
  if (action?.key !== "start-component" && action?.key !== "stop-component") return false;
  const { host, component } = action.values;
  const process = sceneOf(state)?.hosts[host]?.processes.find(({ name }) => name === component);
  return process?.stopping ?? (process?.starting === true && !process.waitsFor);
}

/** Seconds for which all checks must hold. */
const holdTimeOf = ({ checks }: Step): number =>
  Math.min(...checks.map(({ condition: { when } }) => (when.kind === "for" ? when.seconds : 0)));

/** Shows how many of the required seconds a check has held. */
function HoldProgress({ since, seconds }: { readonly since: number; readonly seconds: number }): ReactNode {
  const held = useCluster(({ clock }) => Math.floor((clock.time - since) / SECOND));
  return (
    <small>{withUnbrokenUnits(lessonMessages().held(Math.max(0, Math.min(held, seconds)), seconds))}</small>
  );
}

export function Checks({ step, state }: { readonly step: Step; readonly state: PlayerState }): ReactNode {
  const { now, resolvedWhen } = lessonMessages();
  const verdicts = useVerdicts(step, state);
  const isIncident = state.playing?.lesson.kind === "incident";
  const isPending = useCluster(isStartStopPending);
  // Checks do not count before the learner has acted.
  const counts = isIncident || (state.acted && !isPending) || state.phase === "why";
  const sight = currentConditionContext();
  const isPredicted = step.question !== undefined && !isBreakQuestion(step.question);
  const hidesResults = isPredicted && state.phase !== "why";
  const goals = step.checks.map(({ text, condition }, i): ShownGoal => {
    const verdict = verdicts[i];
    const met = counts && verdict?.met === true;
    const lost = verdict?.lost === true;
    const isOverdue = state.mistake?.key === "overdue" && state.mistake.goal === i;
    const value = sight && verdict && !verdict.met ? formatConditionProgress(condition, sight) : "";
    const problem = sight && counts && verdict?.met === false ? formatCommandProblem(condition, sight) : "";
    const hold = condition.when.kind === "for" && verdict?.heldSince !== undefined && !verdict.met && (
      <HoldProgress since={verdict.heldSince} seconds={condition.when.seconds} />
    );
    return {
      // After a reload, a solved step has no verdicts.
      state: met || state.phase === "why" ? "met" : lost ? "lost" : "missing",
      isHidden: hidesResults && !isOverdue && isGoalHidden(condition, { met, lost }, sight),
      content: (
        <>
          <LessonText text={text} />
          {value !== "" && <small>{withUnbrokenUnits(now(value))}</small>}
          {problem !== "" && <small className="wrap-anywhere">{problem}</small>}
          {hold}
        </>
      ),
    };
  });
  return (
    <>
      {isIncident && <h3>{withUnbrokenUnits(resolvedWhen(holdTimeOf(step)))}</h3>}
      <Goals goals={goals} isBusy={state.acted} />
    </>
  );
}

export function FastForwardProgress({
  from,
  until,
}: {
  readonly from: number;
  readonly until: number;
}): ReactNode {
  const bar = useRef<HTMLProgressElement>(null);
  useEffect(
    () =>
      onSlowPaint((time) => {
        if (bar.current) bar.current.value = Math.max(0, time - from);
      }),
    [from],
  );
  const { hurries, stop } = lessonMessages();
  return (
    <div className="flex min-w-0 flex-1 items-center gap-3">
      <progress ref={bar} className="min-w-0 flex-1" max={until - from} aria-label={hurries} />
      <Button onClick={pauseFastForward}>
        <Square size={12} fill="currentColor" aria-hidden /> {stop}
      </Button>
    </div>
  );
}

interface Props {
  readonly step: Step;
  readonly state: PlayerState;
}

const hasScenarios = ({ ask, question }: Step): boolean =>
  ask !== undefined || (question !== undefined && isBreakQuestion(question));

/** Opens "What if" for all values of a setting, or reopens the results of the fault poll. */
export function ScenarioButton({
  step,
  isMain = false,
}: {
  readonly step: Step;
  readonly isMain?: boolean;
}): ReactNode {
  const isShown = useIsOpen("what-if");
  if (!hasScenarios(step)) return null;
  const { ask } = step;
  const { compareValues, allBroken } = lessonMessages();
  const Control = isMain ? MainButton : Button;
  return (
    <Control
      className={isMain ? undefined : "h-auto min-h-8 justify-self-start whitespace-normal"}
      disabled={!ask && isShown}
      onClick={ask ? () => openWhatIf(ask.knob, ask.workload) : showFaultPollResults}
    >
      <Split size={14} className="flex-none" aria-hidden /> {ask ? compareValues : allBroken}
    </Control>
  );
}

const isTooEarlyToWait = ({ wait, moves }: Step, { acted }: PlayerState): boolean =>
  wait !== undefined && moves.length > 0 && !acted;

/** The main button of a task. It is disabled if the task is done on the stage or in the terminal. */
function TaskButton({ step, state }: Props): ReactNode {
  const { letPass, next, finish } = lessonMessages();
  if (step.wait === undefined) {
    const isLast = state.playing?.lesson.steps.at(-1) === step;
    return hasScenarios(step) ? (
      <ScenarioButton step={step} isMain />
    ) : (
      <MainButton disabled>{isLast ? finish : next}</MainButton>
    );
  }
  const label = letPass(step.wait.seconds);
  return (
    <MainButton
      data-wait
      disabled={isTooEarlyToWait(step, state) || state.hurry !== null || state.phase !== "work"}
      onClick={() => attempt(label, fastForwardStep())}
    >
      <FastForward size={14} className="flex-none" aria-hidden /> {label}
    </MainButton>
  );
}

/** Goals cannot be reached while the clock is paused. */
function PausedNotice({
  state: { phase, acted, showing, verdicts },
}: {
  readonly state: PlayerState;
}): ReactNode {
  const isPaused = useCluster(({ clock, looking }) => !clock.playing && looking === null);
  if (!isPaused || phase !== "work" || !acted || showing || verdicts.every(({ met }) => met)) return null;
  const { stopped, resume } = lessonMessages();
  return (
    <div className="lesson-actions" role="status">
      <Button onClick={() => attempt(resume, resumeWork())}>{resume}</Button>
      <span>{stopped}</span>
    </div>
  );
}

/** Scrolls the task fully into view, with as much as fits above it. */
function revealTask(task: HTMLElement): () => void {
  // After a guess during the setup, the title has held the focus for the task.
  if (document.activeElement?.id === "panel-title") task.focus({ preventScroll: true });
  scrollColumnToTop(task);
  return revealAndKeepInView(task);
}

/** The number of characters up to which the first paragraph of a task gets the larger of two sizes. */
const SHORT_TASK = 60;
/** A projected task with more characters is set more tightly, so that it fits without scrolling. */
const LONG_TASK = 200;

function TaskText({ text }: { readonly text: string }): ReactNode {
  const [lead = ""] = text.split("\n\n", 1);
  return (
    <div
      className={clsx(
        "grid grid-cols-1 gap-[0.4em] *:mt-0",
        text.length > LONG_TASK &&
          "present:gap-[0.15em] present:[&_p]:leading-tight present:[&_p:first-child]:text-larger",
        "[&_p:first-child]:leading-tight [&_p:first-child]:font-semibold",
        lead.length <= SHORT_TASK
          ? "[&_p:first-child]:text-largest phone:[&_p:first-child]:text-larger"
          : "[&_p:first-child]:text-larger",
      )}
    >
      <LessonText text={text} typed />
    </div>
  );
}

export function Work({ step, state }: Props): ReactNode {
  const { hint, show, showing, preparing, findOut, yourTask, doFirst } = lessonMessages();
  // Hide the task during setup, because actions before the step begins do not count.
  if (!state.ready) return <p role="status">{preparing}</p>;
  const isOpen = state.phase === "work";
  return (
    <>
      <Section
        ref={step.question ? revealTask : keepInView}
        label={step.question ? findOut : yourTask}
        tabIndex={-1}
        data-panel-focus
      >
        <div className="lesson-task grid grid-cols-1 gap-[0.6em] phone:gap-[0.35em] present:gap-[0.35em]">
          <TaskText text={step.task} />
          <MistakeNotice state={state} />
          {step.wait !== undefined && <ScenarioButton step={step} />}
          {step.checks.length > 0 && <Checks key={state.questionId} step={step} state={state} />}
          {step.wait === undefined && <PausedNotice state={state} />}
          {state.hurry !== null && isOpen && <FastForwardProgress {...state.hurry} />}
        </div>
      </Section>
      {state.hint && (
        <Notice ref={revealAndKeepInView} role="status">
          <div>
            <LessonText text={step.hint} typed />
          </div>
        </Notice>
      )}
      <PanelFoot>
        {isOpen && step.hint !== "" && !state.hint && <QuietButton onClick={revealHint}>{hint}</QuietButton>}
        {isOpen && step.moves.length > 0 && (
          <QuietButton disabled={state.showing} onClick={() => attempt(show, showMe())}>
            {state.showing ? showing : show}
          </QuietButton>
        )}
        {isTooEarlyToWait(step, state) && (
          <FootNote className="order-first text-right text-mut">{doFirst}</FootNote>
        )}
        <TaskButton step={step} state={state} />
      </PanelFoot>
    </>
  );
}
