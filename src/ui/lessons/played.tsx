/** Renders a step (introduction, prediction, task, explanation) and the navigation between steps. */
import { ChevronLeft, ChevronRight, RotateCcw } from "lucide-react";
import { useEffect, useRef, type ReactNode } from "react";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { useUi } from "../store/ui-store";
import { Notes } from "./notes";
import { chooseLessons, lessonAfter, openLesson, toStep } from "./player";
import { stepNow, type PlayerState } from "./player-state";
import { Ask, Guess } from "./question";
import type { Shelved } from "./shelf";
import { Told } from "./told";
import { words } from "./words";
import { Work } from "./work";

interface Props {
  readonly state: PlayerState;
}

const stepsOf = ({ playing }: PlayerState) => playing?.lesson.steps ?? [];

/** One clickable bar per step. */
export function Steps({ state }: Props): ReactNode {
  const steps = stepsOf(state);
  return (
    <nav className="lesson-steps" aria-label={words().steps}>
      {steps.map(({ title }, i) => {
        const label = words().place(i + 1, steps.length, title);
        const is = i < state.step ? "done" : i === state.step ? "now" : "later";
        return (
          <button
            key={i}
            type="button"
            data-state={is}
            aria-current={is === "now" ? "step" : undefined}
            aria-label={label}
            title={label}
            onClick={() => attempt(label, toStep(i))}
          />
        );
      })}
    </nav>
  );
}

const open = (shelved: Shelved): void => attempt(shelved.lesson.title, openLesson(shelved));

export function Onwards({ state }: Props): ReactNode {
  const { next, nextLesson, finished, back } = words();
  const { step } = state;
  if (step + 1 < stepsOf(state).length)
    return (
      <Button tone="primary" onClick={() => attempt(next, toStep(step + 1))}>
        {next}
      </Button>
    );
  const following = lessonAfter();
  return (
    <>
      <p className="lesson-over">{finished}</p>
      <div className="lesson-doings">
        {following && (
          <Button tone="primary" onClick={() => open(following)}>
            <span>
              {nextLesson}: <span lang={following.lang}>{following.lesson.title}</span>
            </span>
          </Button>
        )}
        <Button tone={following ? "normal" : "primary"} onClick={chooseLessons}>
          {back}
        </Button>
      </div>
    </>
  );
}

/** Back, restart and skip. Steps are never locked. */
export function Ways({ state }: Props): ReactNode {
  const { before, again, skip, skipLesson } = words();
  const { step, phase } = state;
  const isLast = step + 1 >= stepsOf(state).length;
  const following = isLast ? lessonAfter() : undefined;
  return (
    <footer className="lesson-ways">
      <Button tone="plain" disabled={step === 0} onClick={() => attempt(before, toStep(step - 1))}>
        <ChevronLeft size={15} aria-hidden /> {before}
      </Button>
      <Button tone="plain" onClick={() => attempt(again, toStep(step))}>
        <RotateCcw size={13} aria-hidden /> {again}
      </Button>
      {phase !== "why" && !isLast && (
        <Button tone="plain" onClick={() => attempt(skip, toStep(step + 1))}>
          {skip} <ChevronRight size={15} aria-hidden />
        </Button>
      )}
      {phase !== "why" && following && (
        <Button tone="plain" onClick={() => open(following)}>
          {skipLesson} <ChevronRight size={15} aria-hidden />
        </Button>
      )}
    </footer>
  );
}

export function Astray({ state }: Props): ReactNode {
  const { elsewhere, again } = words();
  if (!state.astray) return null;
  return (
    <div className="lesson-hint" role="status">
      <p>{elsewhere}</p>
      <Button onClick={() => attempt(again, toStep(state.step))}>{again}</Button>
    </div>
  );
}

export function Played({ state }: Props): ReactNode {
  const step = stepNow(state);
  const { phase } = state;
  const present = useUi((ui) => ui.present);
  const end = useRef<HTMLDivElement>(null);
  const verdict = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (phase !== "why") return;
    end.current?.scrollIntoView({ block: "nearest" });
    // If not everything fits, keep the verdict visible.
    verdict.current?.scrollIntoView({ block: "nearest" });
  }, [phase]);
  if (step === undefined) return null;
  const { why } = words();
  // At presenter font size, there is space for either the task or the introduction.
  const folded = present && phase !== "predict" && step.question !== undefined;
  const guess = step.question && (
    <Guess question={step.question} state={state} above={folded ? step.see : ""} />
  );
  return (
    <>
      {step.title !== "" && stepsOf(state).length > 1 && <h3 lang={state.playing?.lang}>{step.title}</h3>}
      <Astray state={state} />
      {!folded && <Told text={step.see} typed={step.question === undefined} />}
      {step.question && phase === "predict" && <Ask key={state.asked} question={step.question} />}
      {phase === "work" && guess}
      {phase !== "predict" && <Work step={step} state={state} />}
      <Notes state={state} />
      {phase === "why" && <div ref={verdict}>{guess}</div>}
      {phase === "why" && (
        <div className="lesson-why" role="status">
          <h3>{why}</h3>
          <Told text={step.why} />
          <Onwards state={state} />
        </div>
      )}
      <div ref={end} />
      <Ways state={state} />
    </>
  );
}
