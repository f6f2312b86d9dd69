/** The runs of a task. One failure is explained at a time, since several often have the same cause. */
import { clsx } from "clsx";
import { Check, X } from "lucide-react";
import type { ReactNode } from "react";
import { runTitle, studentFailureText } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import type { RunResult } from "../../../labs/results";
import type { Lab } from "../../../lessons/format/lab";
import { Explanation } from "./explanation";

interface Props {
  readonly lab: Lab;
  readonly runs: readonly RunResult[];
  /** The failure to explain. */
  readonly shown: RunResult | undefined;
  readonly isOutdated: boolean;
  /** The task says anyway that an object for another task can break it. */
  readonly hasNote: boolean;
  readonly onChoose: (run: RunResult) => void;
  /** Undefined while no run can be opened. */
  readonly onRunCommand: ((hidesCause: boolean) => void) | undefined;
}

export function RunList({ lab, runs, shown, isOutdated, hasNote, onChoose, onRunCommand }: Props): ReactNode {
  const words = labMessages();
  const hasChoice = runs.filter(({ failure }) => failure).length > 1;
  const rows = runs.flatMap((run) => {
    const [title, text] = [runTitle(lab, run), studentFailureText(lab, run)];
    if (!title && !text) return [];
    const Icon = text ? X : Check;
    const label = title || (hasChoice && text ? text.expectation || words.testNumber(run.test + 1) : "");
    // The label of an explained run without a title is its expectation, which need not appear twice.
    const explained = run === shown && text && { ...text, ...(label && !title && { expectation: "" }) };
    return (
      <li key={JSON.stringify([run.test, run.names])} className="flex gap-2">
        <Icon
          size="1.2em"
          className={clsx("flex-none", isOutdated ? "text-dim" : text ? "text-bad" : "text-good")}
          role="img"
          aria-label={words.states[text ? "failed" : "passed"]}
        />
        <div className="grid min-w-0 flex-1 grid-cols-1 gap-1 wrap-anywhere">
          {text && hasChoice ? (
            <button
              type="button"
              className={clsx("min-h-6 -my-0.5 text-left", run !== shown && "underline decoration-dotted")}
              aria-expanded={run === shown}
              onClick={() => onChoose(run)}
            >
              {label}
            </button>
          ) : (
            label
          )}
          {explained && (
            <Explanation run={run} text={explained} hasNote={hasNote} onRunCommand={onRunCommand} />
          )}
        </div>
      </li>
    );
  });
  return rows.length > 0 && <ul className={clsx("grid gap-1.5", isOutdated && "text-mut")}>{rows}</ul>;
}
