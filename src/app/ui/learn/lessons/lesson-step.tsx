/** Renders a step (its question, then its task, then its result) and the controls that lead to another. */
import { clsx } from "clsx";
import { Check, ChevronLeft, ChevronRight, RotateCcw } from "lucide-react";
import { useEffect, useLayoutEffect, useRef, type ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { text } from "../../../i18n/text";
import type { Step } from "../../../lessons/format/lesson";
import { attempt } from "../../core/actions/requests";
import { writeController } from "../../core/actions/write-controller";
import { Button } from "../../core/components/button";
import { keepRevealed, scrollColumnToTop } from "../../core/hooks/into-view";
import { useWorkFlags } from "../../core/hooks/use-work-flags";
import { useUi } from "../../core/settings/ui-store";
import { PanelFoot } from "../panel/panel";
import { FootNote, MainButton, Notice, Progress, QuietButton, Section } from "../panel/parts";
import { leadsToExercises } from "./controller-exercises";
import { EvidenceBlocks, StepExcerpts, useIsExplained } from "./evidence/evidence-blocks";
import { FollowUpQuestion } from "./follow-up";
import { HOMEWORK, type LessonEntry } from "./lesson-registry";
import { LessonText } from "./lesson-text";
import { lessonMessages } from "./messages";
import { endingCourse, lessonAfter } from "./next-lesson";
import { Notes } from "./notes";
import { openLesson, showLessonList, showRecap, toStep } from "./player";
import { currentStepOf, type PlayerState } from "./player-state";
import { Guess, GuessResult, QuestionForm } from "./question";
import { isStepSolved, remainingSteps } from "./record-progress";
import { ScenarioButton, Work } from "./work";

interface Props {
  readonly state: PlayerState;
}

const stepCountOf = ({ playing }: PlayerState): number => playing?.lesson.steps.length ?? 0;

const open = (entry: LessonEntry): void => attempt(entry.lesson.title, openLesson(entry));

export function StepProgress({ state }: Props): ReactNode {
  const { steps: label, place } = lessonMessages();
  const steps = state.playing?.lesson.steps.map(({ title }, i) => ({
    label: place(i + 1, stepCountOf(state), title),
    isDone: isStepSolved(state, i),
    isCurrent: i === state.step,
    onSelect: () => attempt(label, toStep(i)),
  }));
  return steps && steps.length > 1 && <Progress label={label} steps={steps} />;
}

const Solved = ({ children }: { readonly children: string }): ReactNode => (
  <span className="flex items-center gap-1.5 font-semibold text-good">
    <Check size="1.1em" aria-hidden /> {children}
  </span>
);

/** Says that the lesson is done, or leads to a step that keeps it from being done. */
function Completion({ state }: Props): ReactNode {
  const remaining = state.playing ? remainingSteps(state.playing) : [];
  const [unsolved] = remaining;
  const { unfinished, goToStep } = learningMessages().progress;
  const count = stepCountOf(state);
  return (
    <FootNote className="present:hidden" role="status">
      {unsolved === undefined ? (
        <Solved>{lessonMessages().finished}</Solved>
      ) : (
        <button
          type="button"
          className="min-h-6 text-left underline"
          title={unfinished}
          onClick={() => attempt(unfinished, toStep(unsolved))}
        >
          {goToStep(count - remaining.length, count, unsolved + 1)}
        </button>
      )}
    </FootNote>
  );
}

function AfterLesson({ state }: Props): ReactNode {
  const { nextLesson, back, recap } = lessonMessages();
  const isHomework = state.course === HOMEWORK;
  const ending = isHomework ? undefined : endingCourse();
  const following = lessonAfter();
  if (ending !== undefined && leadsToExercises(ending))
    return (
      <>
        <QuietButton onClick={() => showRecap(ending)}>{recap.title}</QuietButton>
        <MainButton onClick={() => writeController("site")}>{text.top.controller}</MainButton>
      </>
    );
  if (ending !== undefined) return <MainButton onClick={() => showRecap(ending)}>{recap.title}</MainButton>;
  if (following === undefined)
    return (
      <MainButton onClick={showLessonList}>
        {isHomework ? learningMessages().assignment.back : back}
      </MainButton>
    );
  return (
    <MainButton title={following.lesson.title} onClick={() => open(following)}>
      {nextLesson}
    </MainButton>
  );
}

/** The foot of a solved step. */
export function ContinueButtons({ state }: Props): ReactNode {
  const { next, again } = lessonMessages();
  const { step } = state;
  const isLast = step + 1 >= stepCountOf(state);
  return (
    <PanelFoot>
      {isLast && <Completion state={state} />}
      <QuietButton className="-ml-[0.5em]" onClick={() => attempt(again, toStep(step))}>
        {again}
      </QuietButton>
      {isLast ? (
        <AfterLesson state={state} />
      ) : (
        <MainButton onClick={() => attempt(next, toStep(step + 1))}>{next}</MainButton>
      )}
    </PanelFoot>
  );
}

/** Back, restart and skip, at the end of an unsolved step. Steps are never locked. */
export function StepNavigation({ state }: Props): ReactNode {
  const { before, again, skip } = lessonMessages();
  const { step, phase } = state;
  if (phase === "why") return null;
  const isLast = step + 1 >= stepCountOf(state);
  const ending = isLast ? endingCourse() : undefined;
  const following = isLast ? lessonAfter() : undefined;
  const skipStep = (): void => {
    if (ending !== undefined) showRecap(ending);
    else if (following) open(following);
    else if (isLast) showLessonList();
    else attempt(skip, toStep(step + 1));
  };
  return (
    <div className="-mx-2 mt-auto -mb-1.5 flex flex-wrap justify-between text-smallest buttons:gap-0.5 buttons:px-0.5">
      <Button tone="plain" disabled={step === 0} onClick={() => attempt(before, toStep(step - 1))}>
        <ChevronLeft size="1.1em" aria-hidden /> {before}
      </Button>
      <Button tone="plain" onClick={() => attempt(again, toStep(step))}>
        <RotateCcw size="1em" aria-hidden /> {again}
      </Button>
      <Button tone="plain" onClick={skipStep}>
        {skip} <ChevronRight size="1.1em" aria-hidden />
      </Button>
    </div>
  );
}

export function OffTrackNotice({ state }: Props): ReactNode {
  const { elsewhere, again } = lessonMessages();
  if (!state.astray) return null;
  return (
    <Notice role="status">
      <p>{elsewhere}</p>
      <Button onClick={() => attempt(again, toStep(state.step))}>{again}</Button>
    </Notice>
  );
}

interface StepProps extends Props {
  readonly step: Step;
}

function Introduction({ step, state }: StepProps): ReactNode {
  const content = step.see !== "" && (
    <div>
      <LessonText text={step.see} typed={step.question === undefined} />
    </div>
  );
  if (step.title === "" || stepCountOf(state) === 1) return content;
  return <Section label={<span lang={state.playing?.lang}>{step.title}</span>}>{content}</Section>;
}

/** The share of the panel's height that the explanation gets at least, unless it is shorter. */
const MIN_WHY_SHARE = 0.6;

/** A phone's panel may be filled by the answers and the evidence. */
function revealOnPhone(why: Element | null | undefined): void {
  const body = why?.closest("[data-small] .lesson-body");
  if (!why || !body) return;
  const { top, height } = why.getBoundingClientRect();
  const hidden =
    top + Math.min(height, MIN_WHY_SHARE * body.clientHeight) - body.getBoundingClientRect().bottom;
  if (hidden > 0) body.scrollBy(0, hidden);
}

function revealExplanation(result: HTMLElement): void {
  scrollColumnToTop(result);
  // If not everything fits, the marked answers stay visible.
  for (const part of ["[data-why]", ".lesson-answered ul"])
    result.querySelector(part)?.scrollIntoView({ block: "nearest" });
  revealOnPhone(result.querySelector("[data-why]"));
}

/** On a phone, the label repeats the verdict, since the marked answers may have scrolled away. */
function WhyLabel({ step, state }: StepProps): ReactNode {
  const { why, marks } = lessonMessages();
  const isRight = step.question?.answers[state.answer ?? -1]?.right;
  return (
    <>
      {why}
      {isRight !== undefined && (
        <span
          aria-hidden
          className={clsx("float-right hidden in-data-small:block", isRight ? "text-good" : "text-bad")}
        >
          {marks[isRight ? "right" : "wrong"]}
        </span>
      )}
    </>
  );
}

function Result({ step, state }: StepProps): ReactNode {
  const present = useUi((ui) => ui.present);
  const flags = useWorkFlags(["shows-explanation"]);
  const result = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => flags(result.current), [flags]);
  useEffect(() => {
    const element = result.current;
    return element ? keepRevealed(element, () => revealExplanation(element)) : undefined;
  }, []);
  return (
    <div
      ref={result}
      className="lesson-why grid grid-cols-1 gap-[inherit]"
      role="status"
      tabIndex={-1}
      data-panel-focus
    >
      {step.question && <GuessResult question={step.question} state={state} />}
      {/* A step without goals is solved before its task has been read. */}
      {(step.question === undefined || step.checks.length === 0) && step.task !== "" && !present && (
        <div>
          <LessonText text={step.task} typed />
        </div>
      )}
      {!step.question && step.why === "" && <Solved>{lessonMessages().solved}</Solved>}
      <ScenarioButton step={step} />
      <EvidenceBlocks step={step} state={state} />
      {step.why !== "" && (
        <Section className="present:leading-[1.28]" data-why label={<WhyLabel step={step} state={state} />}>
          <div>
            <LessonText text={step.why} />
          </div>
        </Section>
      )}
      <FollowUpQuestion step={step} />
      <ContinueButtons state={state} />
    </div>
  );
}

export function LessonStep({ state }: Props): ReactNode {
  const step = currentStepOf(state);
  const isExplained = useIsExplained(state);
  const present = useUi((ui) => ui.present);
  if (step === undefined) return null;
  const { question } = step;
  const isAsking = state.phase === "predict";
  const isWorking = !isAsking && !isExplained;
  // At presenter font size, there is space for either the task or the introduction.
  const isIntroduced = isAsking || question === undefined || (isWorking && !present);
  return (
    <>
      <OffTrackNotice state={state} />
      {isIntroduced && <Introduction step={step} state={state} />}
      {!isExplained && <StepExcerpts step={step} state={state} />}
      {question && isAsking && <QuestionForm key={state.questionId} question={question} />}
      {question && isWorking && <Guess question={question} state={state} />}
      {isWorking && <Work step={step} state={state} />}
      {isExplained && <Result step={step} state={state} />}
      <Notes state={state} />
      <StepNavigation state={state} />
    </>
  );
}
