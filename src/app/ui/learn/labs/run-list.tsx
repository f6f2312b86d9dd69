/** The runs of a task. One failure is explained at a time, since several often have the same cause. */
import { clsx } from "clsx";
import { Check, X } from "lucide-react";
import type { ReactNode } from "react";
import { failureText, runTitle, type FailureText } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import type { RunResult } from "../../../labs/results";
import type { Lab } from "../../../lessons/format/lab";

interface Props {
  readonly lab: Lab;
  readonly runs: readonly RunResult[];
  /** The failure to explain. */
  readonly shown: RunResult | undefined;
  readonly isOutdated: boolean;
  readonly onChoose: (run: RunResult) => void;
}

function Explanation({ expectation, observed, cause }: FailureText): ReactNode {
  const words = labMessages();
  const row = (label: string, content: string): ReactNode => (
    <div>
      <span className="font-semibold">{label}</span> {content}
    </div>
  );
  return (
    <div className="grid gap-1" data-failure>
      {expectation && row(words.expected, expectation)}
      {row(words.observed, observed)}
      {cause && row(words.cause, cause)}
    </div>
  );
}

export function RunList({ lab, runs, shown, isOutdated, onChoose }: Props): ReactNode {
  const words = labMessages();
  const hasChoice = runs.filter(({ failure }) => failure).length > 1;
  const rows = runs.flatMap((run) => {
    const [title, text] = [runTitle(lab, run), failureText(lab, run)];
    if (!title && !text) return [];
    const Icon = text ? X : Check;
    const label = title || (hasChoice && text ? text.expectation || words.testNumber(run.test + 1) : "");
    // The label of an explained run without a title is its expectation, which need not appear twice.
    const explained = run === shown && text && { ...text, ...(label && !title && { expectation: "" }) };
    return (
      <li
        key={JSON.stringify([run.test, run.names])}
        className="flex gap-2"
        data-run={text ? "failed" : "passed"}
      >
        <Icon
          size="1.2em"
          className={clsx("flex-none", isOutdated ? "text-dim" : text ? "text-bad" : "text-good")}
          role="img"
          aria-label={words.states[text ? "failed" : "passed"]}
        />
        <div className="grid min-w-0 gap-1 wrap-anywhere">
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
          {explained && <Explanation {...explained} />}
        </div>
      </li>
    );
  });
  return rows.length > 0 && <ul className={clsx("grid gap-1.5", isOutdated && "text-mut")}>{rows}</ul>;
}
