/** A step's follow-up question: for learners with its answer folded, and for teachers in the speaker notes. */
import type { ReactNode } from "react";
import type { Step } from "../../lessons/format/lesson";
import { useUi } from "../store/ui-store";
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
        <strong>{title}</strong> <LessonText text={followUp.question} />
      </div>
      <details
        className="scroll-mb-16"
        onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: "nearest" })}
      >
        <summary className="cursor-pointer py-1 text-mut">{reveal}</summary>
        <LessonText text={followUp.answer} />
      </details>
    </div>
  );
}
