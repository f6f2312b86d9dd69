/** A step's follow-up question: for learners with its answer folded, and for teachers in the speaker notes. */
import type { ReactNode } from "react";
import type { Step } from "../../../lessons/format/lesson";
import { useUi } from "../../core/settings/ui-store";
import { LessonText } from "./lesson-text";
import { lessonMessages } from "./messages";

export function speakerNotesOf({ say, followUp }: Step): string {
  if (followUp === undefined) return say;
  return `${say}\n\n**${lessonMessages().followUp.inNotes}** ${followUp.question} (${followUp.answer})`.trim();
}

/** Absent while presenting, when the teacher asks it. */
export function FollowUpQuestion({ step: { followUp } }: { readonly step: Step }): ReactNode {
  const present = useUi((ui) => ui.present);
  if (followUp === undefined || present) return null;
  const { title, reveal } = lessonMessages().followUp;
  return (
    <div className="self-stretch border-t border-line2 pt-2.5" data-follow-up>
      <div className="[&_p]:inline">
        <strong>{title}:</strong> <LessonText text={followUp.question} />
      </div>
      <details
        className="scroll-mb-16"
        onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: "nearest" })}
      >
        <summary className="cursor-pointer py-1 text-mut -outline-offset-2">{reveal}</summary>
        <LessonText text={followUp.answer} />
      </details>
    </div>
  );
}

/** A ref that hides the cue unless the pinned buttons, its parent, cover the follow-up question. */
function showWhileCovered(cue: HTMLElement | null): (() => void) | undefined {
  const buttons = cue?.parentElement;
  const question = buttons?.parentElement?.querySelector("[data-follow-up]");
  const column = buttons?.closest(".lesson");
  if (!cue || !buttons || !question || !column) return undefined;
  const update = (): void => {
    cue.hidden = question.getBoundingClientRect().bottom <= buttons.getBoundingClientRect().top + 1;
  };
  const observer = new ResizeObserver(update);
  for (const element of [column, ...column.children]) observer.observe(element);
  column.addEventListener("scroll", update);
  return () => {
    observer.disconnect();
    column.removeEventListener("scroll", update);
  };
}

/** Points to the follow-up question below. Place it among the buttons that end the explanation. */
export function FollowUpCue({ step }: { readonly step: Step | undefined }): ReactNode {
  const present = useUi((ui) => ui.present);
  if (step?.followUp === undefined || present) return null;
  return (
    // Keyboards and screen readers reach the question before the buttons.
    <span
      ref={showWhileCovered}
      hidden
      aria-hidden
      className="flex-1 cursor-pointer self-center text-right text-[0.87em] leading-tight text-mut underline"
      onClick={({ currentTarget }) => currentTarget.closest(".lesson-why")?.scrollIntoView({ block: "end" })}
    >
      {lessonMessages().followUp.title}&nbsp;↓
    </span>
  );
}
