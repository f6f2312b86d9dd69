/** Anonymous progress per goal of students working alone, to show where they are stuck. */
import type { ReactNode } from "react";
import { Markdown } from "../../core/components/markdown";
import { useConsoleStore } from "./console-store";
import { consoleMessages } from "./messages";
import { Section } from "./section";
import { CountRow } from "./count-row";

export function Progress(): ReactNode {
  const goals = useConsoleStore(({ board }) => board?.goals);
  const stageState = useConsoleStore((state) => state.stageState);
  if (goals === undefined || stageState === null || stageState.alone === 0) return null;
  const { met = [], solved = 0, alone } = stageState;
  return (
    <Section title={consoleMessages().progress(solved, alone)}>
      <ol>
        {goals.checks.map(({ text }, i) => (
          <CountRow key={text} count={met[i] ?? 0} max={alone} isRight={met[i] === alone}>
            <Markdown text={text} />
          </CountRow>
        ))}
      </ol>
    </Section>
  );
}
