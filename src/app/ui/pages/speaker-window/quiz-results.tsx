/** Shows the teacher the quiz votes and the correct answer before they are revealed to the class. */
import { Check } from "lucide-react";
import type { ReactNode } from "react";
import { answerLetter } from "../../../../shared/contracts/slides";
import { Button } from "../../core/components/button";
import { Markdown } from "../../core/components/markdown";
import { sendStageCommand, useConsoleStore } from "./console-store";
import { consoleMessages } from "./messages";
import { Section } from "./section";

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
    <Section
      title={all > 0 ? `${title} · ${answered(stageState.answered, all)}` : title}
      className="console-results"
    >
      <Markdown text={question.text} />
      <ol data-counted={all > 0}>
        {question.answers.map((answer, i) => (
          <li key={answer} data-right={i === right}>
            <div>
              {isSlide && <strong>{answerLetter(i)}</strong>}
              <Markdown text={answer} />
              {i === right && <Check aria-label={isRight} />}
            </div>
            {all > 0 && (
              <>
                <i style={{ width: `${(100 * (stageState.counts[i] ?? 0)) / maxCount}%` }} aria-hidden />
                <b>{stageState.counts[i] ?? 0}</b>
              </>
            )}
          </li>
        ))}
      </ol>
      {all > 0 && (
        <footer>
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
