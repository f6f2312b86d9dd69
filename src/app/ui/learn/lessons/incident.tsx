/** An incident exercise: the symptom, the goals and optional hints, followed by a debrief. */
import { FastForward } from "lucide-react";
import { useState, type ReactNode } from "react";
import type { Step } from "../../../lessons/format/lesson";
import { hintsIn } from "../../../lessons/format/list";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { revealAndKeepInView } from "../../core/hooks/into-view";
import { clockText } from "../../../i18n/text";
import { useCluster } from "../../core/scene/cluster-store";
import { useIsOpen } from "../../core/navigation/navigation";
import { Debrief } from "./debrief";
import { MistakeNotice, Notes } from "./notes";
import { OffTrackNotice, StepNavigation } from "./lesson-step";
import { giveUp, fastForwardStep, resumeWork, currentConditionContext } from "./player";
import { currentStepOf, type PlayerState } from "./player-state";
import { StepExcerpts } from "./evidence/evidence-blocks";
import { LessonText } from "./lesson-text";
import { hideStage, useHiddenStage, useRealTime } from "./use-incident-view";
import { lessonMessages } from "./messages";
import { Checks, FastForwardProgress } from "./work";
import "./incident.css";

interface Props {
  readonly step: Step;
  readonly state: PlayerState;
}

function Clock({ since }: { readonly since: number }): ReactNode {
  const time = useCluster(({ clock }) => clockText(Math.max(0, clock.time - since)).replace(/[.,]\d+$/, ""));
  return (
    <span className="incident-clock" role="timer" aria-label={lessonMessages().incident.clock}>
      {time}
    </span>
  );
}

/** Replaces the transport bar, which is hidden along with the stage. */
function TimeControls({ step: { wait }, state: { hurry, showing } }: Props): ReactNode {
  const isPlaying = useCluster(({ clock }) => clock.playing);
  const { letPass: label, resume } = lessonMessages();
  return (
    <div className="lesson-hurry">
      <Clock since={currentConditionContext()?.begin.time ?? 0} />
      {hurry && <FastForwardProgress {...hurry} />}
      {!hurry && wait && (
        <Button disabled={showing} onClick={() => attempt(label(wait.seconds), fastForwardStep())}>
          <FastForward size={14} aria-hidden /> {label(wait.seconds)}
        </Button>
      )}
      {!isPlaying && !showing && (
        <Button tone="primary" onClick={() => attempt(resume, resumeWork())}>
          {resume}
        </Button>
      )}
    </div>
  );
}

function Help({ step, state }: Props): ReactNode {
  const stageHidden = useIsOpen("terminal");
  const [hintsShown, setHintsShown] = useState(0);
  const hints = hintsIn(step.hint);
  const { incident, showing } = lessonMessages();
  return (
    <>
      <div className="incident-hints" aria-live="polite">
        {hintsShown === 0 && <small>{incident.tools}</small>}
        {hints.slice(0, hintsShown).map((hint) => (
          <div key={hint} className="lesson-hint" ref={revealAndKeepInView}>
            <LessonText text={hint} typed />
          </div>
        ))}
      </div>
      <div className="lesson-actions">
        <Button onClick={() => hideStage(!stageHidden)}>
          {stageHidden ? incident.showStage : incident.hideStage}
        </Button>
        {hints.length > 0 && (
          <Button disabled={hintsShown >= hints.length} onClick={() => setHintsShown(hintsShown + 1)}>
            {incident.hint(Math.min(hintsShown + 1, hints.length), hints.length)}
          </Button>
        )}
        {step.moves.length > 0 && (
          <Button disabled={state.showing} onClick={() => attempt(incident.giveUp, giveUp())}>
            {state.showing ? showing : incident.giveUp}
          </Button>
        )}
      </div>
    </>
  );
}

function OnCall(props: Props): ReactNode {
  const { step, state } = props;
  useHiddenStage(state.ready);
  useRealTime(state.ready);
  return (
    <>
      <LessonText text={step.see} />
      <StepExcerpts step={step} state={state} />
      {state.ready ? (
        <>
          <LessonText text={step.task} />
          <TimeControls {...props} />
          <Checks {...props} />
          <Help {...props} />
        </>
      ) : (
        <p role="status">{lessonMessages().preparing}</p>
      )}
    </>
  );
}

export function Incident({ state }: Pick<Props, "state">): ReactNode {
  const step = currentStepOf(state);
  if (step === undefined) return null;
  const Phase = state.phase === "why" && state.ready ? Debrief : OnCall;
  return (
    <>
      <OffTrackNotice state={state} />
      <Phase step={step} state={state} />
      <MistakeNotice state={state} />
      <Notes state={state} />
      <StepNavigation state={state} />
    </>
  );
}
