/** The title of a debrief, and its line of facts. */
import { CircleCheck } from "lucide-react";
import type { ReactNode } from "react";
import { incidentMessages } from "../../../../i18n/incidents";

interface TitleProps {
  readonly isSolved: boolean;
  /** False if a cause was asked for, and is not named. */
  readonly isNamed?: boolean;
}

export function DebriefTitle({ isSolved, isNamed = true }: TitleProps): ReactNode {
  const words = incidentMessages().debrief;
  if (!isSolved) return words.solutionTitle;
  return (
    <span className="flex items-center gap-[0.3em] text-larger text-good phone:text-larger" data-solved>
      <CircleCheck className="size-[1.1em] flex-none" aria-hidden />
      {isNamed ? words.solved : words.repaired}
    </span>
  );
}

/** When the student named the cause: with their first answer, later, or never. */
export type Naming = "first" | "later" | "never";

interface Props {
  readonly title: string;
  /** Undefined if the incident does not ask for its cause. */
  readonly naming: Naming | undefined;
  readonly causeCount: number;
  readonly commandCount: number;
  readonly hintCount: number;
  /** In µs. */
  readonly duration: number;
  /** The solution was shown in an earlier attempt. */
  readonly isRepeated?: boolean;
}

const MINUTE = 60_000_000;

export function DebriefFacts(props: Props): ReactNode {
  const words = incidentMessages().debrief;
  const { title, naming, causeCount, commandCount, hintCount, duration, isRepeated = false } = props;
  const facts = [
    isRepeated ? words.repeated : naming && (causeCount > 1 ? words.namingOfPair : words.naming)[naming],
    words.commandCount(commandCount),
    words.hints(hintCount),
    words.minutes(Math.max(1, Math.round(duration / MINUTE))),
  ];
  return (
    <div className="grid grid-cols-1 gap-1">
      <h3 className="text-larger/tight wrap-anywhere phone:text-[1em]">{title}</h3>
      <p className="text-smaller text-mut">{facts.filter(Boolean).join(" · ")}</p>
    </div>
  );
}
