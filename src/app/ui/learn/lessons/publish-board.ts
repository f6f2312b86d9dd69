/** Publishes the lesson's current content to the board store, for display on other screens. */
import type { Board, Goals } from "../../../class/board";
import { isBreakQuestion, type Step } from "../../../lessons/format/lesson";
import { withNames } from "../../../lessons/judge/check-evaluator";
import { hideCause, publishLessonContent, type LessonContent } from "../../core/session/board";
import { useClassRun } from "../../core/session/class-run";
import { speakerNotesOf } from "./follow-up";
import { currentStepOf, usePlayer, type PlayerState } from "./player-state";

const goalsOf = (
  { checks, moves }: Step,
  { questionId, names }: PlayerState,
  interpolate: (text: string) => string,
): Goals => ({
  at: questionId,
  checks: checks.map(({ text, condition }) => ({
    text: interpolate(text),
    condition: condition.text,
    ...(condition.isFaulty && { isFaulty: true }),
  })),
  names,
  waits: moves.length === 0,
});

/** Zones span both rows of machines, and the provider's machines are the masters. */
function pictureOf(show: Step["show"]): NonNullable<LessonContent["shown"]>["picture"] | undefined {
  if (show === "zones") return "hands";
  if (show === "addresses") return undefined;
  return show === "provider" ? "masters" : show;
}

function boardUpdateOf(state: PlayerState): LessonContent {
  const { playing, phase, names, questionId, ready } = state;
  const step = currentStepOf(state);
  if (playing === null || step === undefined)
    return { board: null, speakerNotes: "", right: null, shown: null };
  // Variables are not all bound until the cluster is ready.
  const interpolate = (text: string): string => (ready ? withNames(text, names).trim() : "");
  const { question } = step;
  const breaks = question !== undefined && isBreakQuestion(question);
  const right = breaks ? null : (question?.answers.findIndex((answer) => answer.right) ?? null);
  const board: Board = {
    lesson: playing.lesson.title,
    step: state.step,
    steps: playing.lesson.steps.length,
    phase: ready ? phase : "prepare",
    ...(playing.lesson.hasPlainTerms && { hasPlainTerms: true }),
    ...(playing.lesson.isBasic && { isBasic: true }),
    title: step.title,
    see: interpolate(step.see),
    question:
      question !== undefined && ready
        ? {
            // A resumed step keeps its own id, also in a later class.
            id: `${useClassRun.getState().id}-${questionId}`,
            text: interpolate(question.text),
            answers: question.answers.map(({ text }) => interpolate(text)),
            right: phase === "why" ? right : null,
            ...(breaks && { breaks }),
          }
        : null,
    task: phase === "predict" ? "" : interpolate(step.task),
    why: phase === "why" ? interpolate(step.why) : "",
    ...(ready &&
      phase !== "predict" &&
      step.checks.length > 0 && { goals: goalsOf(step, state, interpolate) }),
  };
  const result = phase === "why" ? step.evidence.view?.show : undefined;
  const picture = ready ? pictureOf(result ?? step.show) : undefined;
  return {
    board,
    speakerNotes: interpolate(speakerNotesOf(step)),
    right,
    shown: picture ? { at: result ? `${questionId} solved` : questionId, picture } : null,
    setsView: [step, ...(phase === "why" ? [step.evidence.view] : [])].some((one) => one?.view ?? one?.show),
    // An incident's evidence would give away its cause.
    components: [...step.targets, ...(isUnresolved(state) ? [] : step.evidence.targets)]
      .flatMap((target) => (target.kind === "component" ? [target.place] : []))
      .map((place) => ({ ...place, ...(place.host && { host: interpolate(place.host) }) })),
  };
}

const isUnresolved = ({ playing, phase }: PlayerState): boolean =>
  playing?.lesson.kind === "incident" && phase !== "why";

let last = "";

function publish(state: PlayerState): void {
  const now = boardUpdateOf(state);
  const text = JSON.stringify(now);
  // Most player state changes do not affect the board.
  if (text !== last) publishLessonContent(now);
  last = text;
}

usePlayer.subscribe((state, before) => {
  if (isUnresolved(state) !== isUnresolved(before)) hideCause("written", isUnresolved(state));
  publish(state);
});
useClassRun.subscribe(({ id }, before) => {
  if (id !== before.id && usePlayer.getState().playing) publish(usePlayer.getState());
});
