/** Debrief of an incident: its cause, and a timeline from the fault on that includes the learner's actions. */
import { useEffect, useRef, useState, type ReactNode } from "react";
import type { Step } from "../../../lessons/format/lesson";
import { scrollColumnToTop } from "../../core/hooks/into-view";
import { formatCaption } from "../../../i18n/captions";
import { clockText } from "../../../i18n/text";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { lookAtCaption, lookAtTime } from "../../core/playback/time-navigation";
import { EvidenceBlocks } from "./evidence/evidence-blocks";
import { FollowUpQuestion } from "./follow-up";
import { ContinueButtons } from "./lesson-step";
import { currentStepActions, currentConditionContext } from "./player";
import type { PlayerState } from "./player-state";
import { faultTime, isUserAction } from "./debrief-story";
import { LessonText } from "./lesson-text";
import { linesOf } from "./typed-lines";
import { useGapFrom } from "./use-incident-view";
import { lessonMessages } from "./messages";
import type { CaptionView, MarkView } from "../../../worker/protocol/protocol";
import { knownHistory } from "../../core/session/session-history";
import { useWorkFlags } from "../../core/hooks/use-work-flags";

/** Deduplicates by sentence, because a persistent fault repeats its captions. */
function mainCaptions(story: readonly CaptionView[], from: number): readonly CaptionView[] {
  const bySentence = new Map<string, CaptionView>();
  for (const caption of story) {
    const key = formatCaption(caption).sentence;
    if (caption.at >= from && caption.weight > 1 && !bySentence.has(key)) bySentence.set(key, caption);
  }
  return [...bySentence.values()].filter((caption) => !isUserAction(caption));
}

function setupMarks(): readonly MarkView[] {
  const changes = useCluster.getState().clock.marks.filter(({ isRead }) => !isRead);
  return changes.slice(0, changes.length - currentStepActions().length);
}

interface Row {
  readonly at: number;
  readonly content: string | CaptionView;
}

function Timeline({ from }: { readonly from: number }): ReactNode {
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  // Snapshot taken when the incident ends.
  const [{ sentences, setupLines, ownLines, calledAt }] = useState(() => {
    const context = currentConditionContext();
    return {
      sentences: mainCaptions(useCluster.getState().story, from),
      setupLines: linesOf(setupMarks(), knownHistory()),
      ownLines: linesOf(
        currentStepActions(),
        knownHistory(),
        context?.commands?.map(({ entry }) => entry),
      ),
      calledAt: context?.begin.time ?? from,
    };
  });
  const { call, setup, action, story } = lessonMessages().incident;
  const rows: readonly Row[] = [
    { at: calledAt, content: call },
    ...ownLines.map(({ at, text }) => ({ at, content: `${action} ${text}` })),
    ...sentences.map((content) => ({ at: content.at, content })),
  ].toSorted((a, b) => a.at - b.at);
  return (
    <>
      <ol className="incident-story" aria-label={story}>
        {rows.map(({ at, content }, i) => (
          <li key={i}>
            <button
              type="button"
              onClick={() => (typeof content === "string" ? lookAtTime(at) : lookAtCaption(content))}
            >
              <span translate="no" className="mono text-mut">
                {clockText(at - opened)}
              </span>
              <span>
                {typeof content === "string" ? <strong>{content}</strong> : formatCaption(content).sentence}
              </span>
            </button>
          </li>
        ))}
      </ol>
      {setupLines.length > 0 && (
        <details className="incident-setup">
          <summary>{setup}</summary>
          {setupLines.map(({ text }, i) => (
            <p key={i} translate="no" className="mono">
              {text}
            </p>
          ))}
        </details>
      )}
    </>
  );
}

export function Debrief({ step, state }: { readonly step: Step; readonly state: PlayerState }): ReactNode {
  const [from] = useState(() => faultTime(setupMarks(), useCluster.getState().story));
  useGapFrom(from);
  const flags = useWorkFlags(["shows-explanation"]);
  const cause = useRef<HTMLDivElement>(null);
  useEffect(() => scrollColumnToTop(cause.current), []);
  const { over, wrongWays, story } = lessonMessages().incident;
  return (
    <>
      <div className="lesson-why" role="status" ref={cause}>
        <h3 ref={flags}>{over}</h3>
        <EvidenceBlocks step={step} state={state} />
        <LessonText text={step.why} />
        <FollowUpQuestion step={step} />
      </div>
      <h3>{story}</h3>
      <Timeline from={from} />
      {step.wrongWays.length > 0 && (
        <>
          <h3>{wrongWays}</h3>
          <ul>
            {step.wrongWays.map(({ text }) => (
              <li key={text}>
                <LessonText text={text} />
              </li>
            ))}
          </ul>
        </>
      )}
      <ContinueButtons state={state} />
    </>
  );
}
