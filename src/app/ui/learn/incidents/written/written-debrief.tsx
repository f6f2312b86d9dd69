/** The debrief of a written incident, whose steps also cover the learner's own work. */
import { useEffect, useRef, useState, type ReactNode } from "react";
import { incidentMessages } from "../../../../i18n/incidents";
import type { Step } from "../../../../lessons/format/lesson";
import type { MarkView } from "../../../../worker/protocol/protocol";
import { scrollColumnToTop } from "../../../core/hooks/into-view";
import { useWorkFlags } from "../../../core/hooks/use-work-flags";
import { useCluster } from "../../../core/scene/cluster-store";
import { knownHistory } from "../../../core/session/session-history";
import { faultTime } from "../parts/debrief-story";
import { EvidenceBlocks } from "../../lessons/evidence/evidence-blocks";
import { FollowUpQuestion } from "../../lessons/follow-up";
import { Section } from "../../panel/parts";
import { Commands, WrongWays } from "../parts/debrief-commands";
import { DebriefFacts, type Naming } from "../parts/debrief-head";
import { DebriefSteps, mainCaptions } from "../parts/debrief-steps";
import { ContinueButtons } from "../../lessons/lesson-step";
import { LessonText } from "../../lessons/lesson-text";
import { currentConditionContext, currentStepActions } from "../../lessons/player";
import type { PlayerState } from "../../lessons/player-state";
import { linesOf } from "../parts/typed-lines";
import { useGapFrom } from "../parts/use-incident-view";

function setupMarks(): readonly MarkView[] {
  const changes = useCluster.getState().clock.marks.filter(({ isRead }) => !isRead);
  return changes.slice(0, changes.length - currentStepActions().length);
}

interface Props {
  readonly step: Step;
  readonly state: PlayerState;
  /** Undefined if the incident does not ask for its cause. */
  readonly naming: Naming | undefined;
  readonly hintCount: number;
}

export function Debrief({ step, state, naming, hintCount }: Props): ReactNode {
  const words = incidentMessages().debrief;
  // Snapshot taken when the incident ends.
  const [{ from, since, duration, steps, setupLines, lines }] = useState(() => {
    const { story, clock } = useCluster.getState();
    const context = currentConditionContext();
    const faultAt = faultTime(setupMarks(), story);
    const report = { at: context?.begin.time ?? faultAt, content: () => incidentMessages().debrief.reported };
    const entries = context?.commands?.map(({ entry }) => entry);
    return {
      from: faultAt,
      since: report.at,
      duration: clock.time - report.at,
      steps: [report, ...mainCaptions(story, faultAt)].toSorted((a, b) => a.at - b.at),
      setupLines: linesOf(setupMarks(), knownHistory()),
      lines: linesOf(currentStepActions(), knownHistory(), entries),
    };
  });
  useGapFrom(from);
  const flags = useWorkFlags(["shows-explanation"]);
  const top = useRef<HTMLDivElement>(null);
  useEffect(() => scrollColumnToTop(top.current), []);
  return (
    <>
      <div className="grid grid-cols-1 gap-[inherit]" role="status" ref={top} data-debrief>
        <DebriefFacts
          title={state.playing?.lesson.title ?? ""}
          naming={naming}
          causeCount={1}
          commandCount={lines.length}
          hintCount={hintCount}
          duration={duration}
        />
        <Section label={words.cause} ref={flags}>
          <EvidenceBlocks step={step} state={state} />
          <LessonText text={step.why} />
          <FollowUpQuestion step={step} />
        </Section>
      </div>
      <DebriefSteps steps={steps} />
      <Section label={words.commands}>
        <Commands lines={lines} since={since} className="max-h-[16em] overflow-auto" />
      </Section>
      <WrongWays Text={LessonText} ways={step.wrongWays} />
      {setupLines.length > 0 && (
        <details className="text-smaller wrap-anywhere text-mut *:py-1" data-incident-setup>
          <summary>{words.setup}</summary>
          {setupLines.map(({ text }, i) => (
            <p key={i} translate="no" className="mono">
              {text}
            </p>
          ))}
        </details>
      )}
      <ContinueButtons state={state} />
    </>
  );
}
