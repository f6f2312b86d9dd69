/** Printable course plan with lessons, questions and speaker notes. It is printed instead of the page. */
import { Printer } from "lucide-react";
import { useEffect, useState, type ReactNode } from "react";
import { createPortal } from "react-dom";
import { isBreakQuestion, type Lesson, type Question, type Step } from "../../lessons/format/lesson";
import { withPlaceholderPreviews } from "../../lessons/judge/shapes";
import { Button } from "../components/button";
import { Markdown } from "../components/markdown";
import { lessonsOf, type Shelved } from "./shelf";
import { words } from "./words";
import "../theme/plan.css";

interface SaidProps {
  readonly text: string;
  readonly lesson: Lesson;
}

/** Uses placeholders for variables, which have values only in a running cluster. */
const Said = ({ text, lesson }: SaidProps): ReactNode => (
  <Markdown text={withPlaceholderPreviews(text, lesson)} />
);

interface AskedProps {
  readonly question: Question;
  readonly lesson: Lesson;
}

function Asked({ question, lesson }: AskedProps): ReactNode {
  const sign = (right: boolean): string => (isBreakQuestion(question) ? "•" : right ? "☑" : "☐");
  return (
    <>
      <Said text={question.text} lesson={lesson} />
      <ul>
        {question.answers.map(({ text, right }) => (
          <li key={text} data-right={right}>
            {sign(right)} <Said text={text} lesson={lesson} />
          </li>
        ))}
      </ul>
    </>
  );
}

/** A step's question beside its speaker notes. */
const PlannedStep = ({ step, lesson }: { readonly step: Step; readonly lesson: Lesson }): ReactNode => (
  <div className="planned">
    <div>
      {step.title !== "" && <h3>{step.title}</h3>}
      {step.question && <Asked question={step.question} lesson={lesson} />}
    </div>
    <div>
      <Said text={step.say} lesson={lesson} />
    </div>
  </div>
);

/** Formats minutes since the start of the class as 1:05. */
const clockOf = (minutes: number): string =>
  `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;

interface PlannedProps {
  readonly shelved: Shelved;
  /** Minutes since the start of the class. */
  readonly begins: number;
}

const Planned = ({ shelved: { lesson, lang }, begins }: PlannedProps): ReactNode => (
  <section lang={lang}>
    <h2>
      <time>{clockOf(begins)}</time> {lesson.title} <small>{words().minutes(lesson.minutes)}</small>{" "}
      {lesson.cures !== "" && (
        <em>
          {words().cures} {lesson.cures}
        </em>
      )}
    </h2>
    {lesson.steps.map((step, i) => (
      <PlannedStep key={i} step={step} lesson={lesson} />
    ))}
  </section>
);

const lasting = (lessons: readonly Shelved[]): number =>
  lessons.reduce((sum, { lesson }) => sum + lesson.minutes, 0);

function Paper({ course, name }: PlanProps): ReactNode {
  const lessons = lessonsOf(course);
  return (
    <article className="plan">
      <h1>
        {name} <small>{words().inAll(lessons.length, clockOf(lasting(lessons)))}</small>
      </h1>
      {lessons.map((shelved, i) => (
        <Planned key={shelved.id} shelved={shelved} begins={lasting(lessons.slice(0, i))} />
      ))}
    </article>
  );
}

interface PlanProps {
  readonly course: string;
  readonly name: string;
}

export function Plan(props: PlanProps): ReactNode {
  const [isPrinting, setPrinting] = useState(false);
  useEffect(() => {
    if (!isPrinting) return;
    const done = (): void => setPrinting(false);
    window.addEventListener("afterprint", done);
    window.print();
    return () => window.removeEventListener("afterprint", done);
  }, [isPrinting]);
  return (
    <div className="lesson-doings">
      <Button onClick={() => setPrinting(true)}>
        <Printer size={14} aria-hidden /> {words().plan}
      </Button>
      {isPrinting && createPortal(<Paper {...props} />, document.body)}
    </div>
  );
}
