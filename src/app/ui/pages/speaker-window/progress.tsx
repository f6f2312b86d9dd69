/** Anonymous progress per goal of students working alone, to show where they are stuck. */
import type { ReactNode } from "react";
import { Markdown } from "../../core/components/markdown";
import { useConsoleStore } from "./console-store";
import { consoleMessages } from "./messages";
import { Section } from "./section";

export function Progress(): ReactNode {
  const goals = useConsoleStore(({ board }) => board?.goals);
  const stageState = useConsoleStore((state) => state.stageState);
  if (goals === undefined || stageState === null || stageState.alone === 0) return null;
  const { met = [], solved = 0, alone } = stageState;
  return (
    <Section title={consoleMessages().progress(solved, alone)} className="console-results">
      <ol data-counted>
        {goals.checks.map(({ text }, i) => (
          <li key={text} data-right={met[i] === alone}>
            <div>
              <Markdown text={text} />
            </div>
            <i style={{ width: `${(100 * (met[i] ?? 0)) / alone}%` }} aria-hidden />
            <b>{met[i] ?? 0}</b>
          </li>
        ))}
      </ol>
    </Section>
  );
}
