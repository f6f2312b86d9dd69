/** Shows the teacher the quiz votes and the correct answer before they are revealed to the class. */
import { Check } from "lucide-react";
import type { ReactNode } from "react";
import { answerLetter } from "../../../../shared/contracts/slides";
import { Button } from "../../core/components/button";
import { Markdown } from "../../core/components/markdown";
import { sendStageCommand, useConsoleStore } from "./console-store";
import { consoleMessages } from "./messages";
import { Section } from "./section";
import { CountRow } from "./count-row";

export function QuizResults(): ReactNode {
  const question = useConsoleStore((state) => state.board?.question ?? null);
  const stageState = useConsoleStore((state) => state.stageState);
  const isSlide = useConsoleStore((state) => state.board?.isSlide);
  if (question === null || stageState === null) return null;
  const { answered, right: isRight, question: title, show, shown, silent } = consoleMessages();
  const all = stageState.follow + stageState.alone;
  const right = stageState.right ?? question.right;
  const missing = all - stageState.answered;
  const maxCount = Math.max(1, ...stageState.counts);
  return (
    <Section title={all > 0 ? `${title} · ${answered(stageState.answered, all)}` : title}>
      <Markdown text={question.text} />
      <ol>
        {question.answers.map((answer, i) => (
          <CountRow
            key={answer}
            count={all > 0 ? (stageState.counts[i] ?? 0) : undefined}
            max={maxCount}
            isRight={i === right}
          >
            {isSlide && <strong>{answerLetter(i)}</strong>}
            <Markdown text={answer} />
            {i === right && <Check size="1.1em" className="text-good" aria-label={isRight} />}
          </CountRow>
        ))}
      </ol>
      {all > 0 && (
        <footer className="flex flex-wrap items-center gap-x-[1em] gap-y-[0.4em] text-mut">
          <Button
            tone="primary"
            disabled={stageState.shown || stageState.answered === 0}
            onClick={() => sendStageCommand("show-answers")}
          >
            {stageState.shown ? shown : show}
          </Button>
          {missing > 0 && <p>{silent(missing)}</p>}
        </footer>
      )}
    </Section>
  );
}
