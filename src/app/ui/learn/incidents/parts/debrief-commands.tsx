/** The student's commands in a debrief, and the fixes that do not work. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { incidentMessages } from "../../../../i18n/incidents";
import { CodeBlock } from "../../../core/components/markdown";
import { Section } from "../../panel/parts";
import type { TypedLine } from "./typed-lines";
import { durationText, type TextComponent } from "./work-panel";

interface CommandProps {
  readonly lines: readonly TypedLine[];
  /** The time from which theirs count. */
  readonly since: number;
  /** The lines that showed a cause. */
  readonly clues?: readonly TypedLine[];
  /** The links that a line's output showed. */
  readonly notes?: ReadonlyMap<TypedLine, ReactNode>;
  readonly className?: string;
}

/** A real client may send thousands of requests. */
const MAX_LINES = 200;

export function Commands({ lines, since, clues, notes, className }: CommandProps): ReactNode {
  const words = incidentMessages().debrief;
  if (lines.length === 0) return <p className="text-mut">{words.noCommands}</p>;
  const rowOf = (line: TypedLine, index: number): ReactNode =>
    (index < MAX_LINES || notes?.has(line)) && (
      <li
        key={index}
        className="grid grid-cols-[3ch_auto_1fr] items-baseline gap-x-2.5"
        data-showed-cause={clues?.includes(line) || undefined}
      >
        <span className="text-right text-mut">{index + 1}</span>
        <span translate="no" className="mono text-mut">
          {durationText(line.at - since)}
        </span>
        <div className="min-w-0 wrap-anywhere">
          <span translate="no" className="mono">
            {line.text}
          </span>
          {notes?.get(line)}
        </div>
      </li>
    );
  return (
    <>
      <ol
        className={clsx("grid grid-cols-1 gap-0.5 text-smaller", className)}
        aria-label={words.commands}
        tabIndex={0}
      >
        {lines.map(rowOf)}
      </ol>
      {lines.length > MAX_LINES && <small>{words.shortened(MAX_LINES, lines.length)}</small>}
    </>
  );
}

interface WrongWayProps {
  readonly Text: TextComponent;
  readonly ways: readonly { readonly text: string; readonly code?: string }[];
}

export const WrongWays = ({ Text, ways }: WrongWayProps): ReactNode =>
  ways.length > 0 && (
    <Section label={incidentMessages().debrief.wrongWays}>
      <ul className="grid grid-cols-1 gap-2">
        {ways.map(({ text, code }, index) => (
          <li key={index}>
            {code && <CodeBlock code={code} />}
            <Text text={text} />
          </li>
        ))}
      </ul>
    </Section>
  );
