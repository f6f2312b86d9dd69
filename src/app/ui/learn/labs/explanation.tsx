/** One failure: its symptom, a command that shows the cause, and on request the cause itself. */
import { SquareTerminal } from "lucide-react";
import { useState, type ReactNode } from "react";
import type { FailureText } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import { placeOfFailure, type RunResult } from "../../../labs/results";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { unbrokenWords } from "../../core/components/unbroken-words";
import { intoView } from "../../core/hooks/into-view";
import { hideWatchedCause } from "../../core/labs/watched-run";
import { GoToLine } from "./lab-notices";

interface Props {
  readonly run: RunResult;
  readonly text: FailureText;
  /** The task says anyway that an object for another task can break it. */
  readonly hasNote: boolean;
  /** Undefined while no run can be opened. */
  readonly onRunCommand: ((hidesCause: boolean) => void) | undefined;
}

/** The policy was usually written for a later task than the one that it fails. */
function isDeniedByPolicy({ failure }: RunResult): boolean {
  const trace = failure?.kind === "expectation" ? failure.cause.trace : undefined;
  return trace?.hops.some((hop) => hop.kind === "policy" && !hop.allowed) ?? false;
}

const row = (label: string, content?: string): ReactNode => (
  <div>
    <span className="font-semibold">{label}</span> {content}
  </div>
);

export function Explanation({ run, text, hasNote, onRunCommand }: Props): ReactNode {
  const words = labMessages();
  const { expectation, observed, cause } = text;
  const { command } = run;
  const place = placeOfFailure(run.failure);
  // The cause of a later test's failure is hidden again.
  const [revealed, reveal] = useState<RunResult>();
  const showsCause = !command || !cause || revealed === run;
  return (
    <div className="grid grid-cols-1 gap-1" data-failure>
      {expectation && row(words.expected, expectation)}
      {row(words.observed, observed)}
      {command && (
        <>
          {row(words.investigate)}
          <Button
            className="h-auto! min-h-8 justify-start! py-1! text-left whitespace-normal!"
            title={words.investigateHint}
            aria-disabled={!onRunCommand}
            data-action="run-suggested-command"
            onClick={ignoreDoubleClick(() => onRunCommand?.(!showsCause))}
          >
            <SquareTerminal size="1.1em" className="flex-none" aria-hidden />
            <code translate="no" className="min-w-0">
              {unbrokenWords(command)}
            </code>
          </Button>
        </>
      )}
      {command && cause && (
        <button
          type="button"
          className="min-h-6 justify-self-start text-left underline decoration-dotted phone:min-h-9"
          aria-expanded={showsCause}
          data-action="show-cause"
          onClick={({ currentTarget }) => {
            reveal(showsCause ? undefined : run);
            hideWatchedCause(run, showsCause);
            requestAnimationFrame(() => intoView(currentTarget.nextElementSibling));
          }}
        >
          {showsCause ? words.hideCause : words.showCause}
        </button>
      )}
      <div className="grid gap-1 empty:absolute" aria-live="polite">
        {showsCause && cause && row(words.cause, cause)}
        {showsCause && place && (
          <div>
            <GoToLine place={place} />
          </div>
        )}
        {showsCause && !hasNote && isDeniedByPolicy(run) && (
          <p className="border-l-2 border-line2 pl-2" data-side-effect>
            {words.allFiles}
          </p>
        )}
      </div>
    </div>
  );
}
