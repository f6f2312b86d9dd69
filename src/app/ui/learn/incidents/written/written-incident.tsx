/** A written incident. Unlike a numbered one, it is resolved as soon as its checks hold. */
import { FastForward } from "lucide-react";
import { useEffect, useState, type ReactNode } from "react";
import type { Cause, CauseScore, IncidentObject } from "../../../../../shared/contracts/incidents";
import { incidentMessages } from "../../../../i18n/incidents";
import { scoreNamedCause } from "../../../../incidents/score-cause";
import type { Step } from "../../../../lessons/format/lesson";
import { hintsIn } from "../../../../lessons/format/list";
import { attempt } from "../../../core/actions/requests";
import { Button } from "../../../core/components/button";
import { setDock } from "../../../core/navigation/navigation";
import { useCluster } from "../../../core/scene/cluster-store";
import { sendToWorker } from "../../../core/session/worker-connection";
import { MainButton, QuietButton } from "../../panel/parts";
import { Debrief } from "./written-debrief";
import { StepExcerpts } from "../../lessons/evidence/evidence-blocks";
import type { CauseQuestion } from "../parts/cause-form";
import { rightCauses, verdictOf } from "../parts/cause-verdict";
import { confirmButton } from "../parts/confirm-button";
import { DebriefTitle } from "../parts/debrief-head";
import { IncidentClock, WorkPanel } from "../parts/work-panel";
import { OffTrackNotice, StepNavigation } from "../../lessons/lesson-step";
import { LessonText } from "../../lessons/lesson-text";
import { lessonMessages } from "../../lessons/messages";
import { MistakeNotice, Notes } from "../../lessons/notes";
import { currentConditionContext, fastForwardStep, giveUp, resumeWork } from "../../lessons/player";
import { currentStepOf, type PlayerState } from "../../lessons/player-state";
import { useHiddenStage, useRealTime } from "../parts/use-incident-view";
import { Checks, FastForwardProgress } from "../../lessons/work";

interface Props {
  readonly step: Step;
  readonly state: PlayerState;
}

const startTime = (): number => currentConditionContext()?.begin.time ?? 0;

/** Replaces the transport bar, which is hidden along with the stage. */
function TimeControls({ step: { wait }, state: { hurry, showing } }: Props): ReactNode {
  const { letPass: label } = lessonMessages();
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5">
      <IncidentClock since={startTime()} />
      {hurry && <FastForwardProgress {...hurry} />}
      {!hurry && wait && (
        <Button disabled={showing} onClick={() => attempt(label(wait.seconds), fastForwardStep())}>
          <FastForward size={14} aria-hidden /> {label(wait.seconds)}
        </Button>
      )}
    </div>
  );
}

function focusTerminal(): void {
  setDock("kubectl");
  document.querySelector<HTMLElement>("#dock-kubectl textarea")?.focus();
}

/** The checks need no button, so the work is all in the terminal. */
function WorkButton({ state: { showing } }: Pick<Props, "state">): ReactNode {
  const isPaused = !useCluster(({ clock }) => clock.playing) && !showing;
  const { resume } = lessonMessages();
  return (
    <MainButton onClick={() => (isPaused ? attempt(resume, resumeWork()) : focusTerminal())}>
      {isPaused ? resume : incidentMessages().toTerminal}
    </MainButton>
  );
}

/** Undefined until the objects have arrived, and for an incident without a `cause`. */
function useCauseQuestion(
  { step, state: { ready, names } }: Props,
  onScore: (score: CauseScore) => void,
): CauseQuestion | undefined {
  const [objects, setObjects] = useState<readonly IncidentObject[]>();
  const [named, setNamed] = useState<readonly Cause[]>([]);
  const hasCause = step.causes.length > 0;
  useEffect(() => {
    if (ready && hasCause)
      attempt(
        incidentMessages().cause.title,
        sendToWorker({ t: "incident-objects", at: startTime() }).then(setObjects),
      );
  }, [ready, hasCause]);
  if (!objects) return undefined;
  const start = { names, objects };
  const onName: CauseQuestion["onName"] = (answer) => {
    onScore(scoreNamedCause(answer, step, start));
    setNamed(rightCauses([...named, answer], [step], start));
    return verdictOf(answer, named, [step], start);
  };
  return { objects, named, onName, since: startTime(), count: 1, isNamed: named.length > 0 };
}

const HintText = ({ text }: { readonly text: string }): ReactNode => <LessonText text={text} typed />;

interface WorkProps extends Props {
  readonly cause: CauseQuestion | undefined;
  readonly hintsShown: number;
  readonly onHint: () => void;
}

function OnCall({ step, state, ...work }: WorkProps): ReactNode {
  useHiddenStage(state.ready);
  useRealTime(state.ready);
  const { showSolution, confirm, written } = incidentMessages();
  const solve = (): void => attempt(showSolution, giveUp());
  const solutionButton = step.moves.length > 0 && (
    <QuietButton
      data-action="give-up"
      disabled={state.showing}
      onClick={() => confirmButton(written, showSolution, confirm.showSolution, solve)}
    >
      {state.showing ? lessonMessages().showing : showSolution}
    </QuietButton>
  );
  return (
    <>
      <LessonText text={step.see} />
      <StepExcerpts step={step} state={state} />
      {state.ready ? (
        <WorkPanel
          {...work}
          Text={HintText}
          hints={hintsIn(step.hint)}
          giveUp={solutionButton}
          main={<WorkButton state={state} />}
        >
          <LessonText text={step.task} />
          <TimeControls step={step} state={state} />
          <Checks step={step} state={state} />
        </WorkPanel>
      ) : (
        <p role="status">{lessonMessages().preparing}</p>
      )}
    </>
  );
}

function Phases(props: Props): ReactNode {
  const { step, state } = props;
  const [hintsShown, setHintsShown] = useState(0);
  const [firstScore, setFirstScore] = useState<CauseScore>();
  const cause = useCauseQuestion(props, (score) => setFirstScore(firstScore ?? score));
  if (state.phase !== "why" || !state.ready)
    return (
      <OnCall {...props} cause={cause} hintsShown={hintsShown} onHint={() => setHintsShown(hintsShown + 1)} />
    );
  const naming = firstScore?.field ? "first" : cause?.isNamed ? "later" : "never";
  return <Debrief {...props} naming={step.causes.length > 0 ? naming : undefined} hintCount={hintsShown} />;
}

export const EndTitle = ({ state }: Pick<Props, "state">): ReactNode => (
  <DebriefTitle isSolved={!state.demonstrated} />
);

export function Incident({ state }: Pick<Props, "state">): ReactNode {
  const step = currentStepOf(state);
  if (step === undefined) return null;
  return (
    <>
      <OffTrackNotice state={state} />
      <Phases step={step} state={state} />
      <MistakeNotice state={state} />
      <Notes state={state} />
      <StepNavigation state={state} />
    </>
  );
}
