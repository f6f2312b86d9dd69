/** Puts a slide's question to a connected class, in the form of a lesson's question. */
import { publishLessonContent, useBoard, type BoardState } from "../../core/session/board";
import { useSlide, type Slide } from "../../core/session/slide";
import { usePresentation } from "./presentation-store";

const PHASES = { asked: "predict", playing: "work", answered: "why" } as const;

function boardOf({ title, question }: Slide, id: string): BoardState["board"] {
  if (!question) return null;
  const { text, answers, state, right } = question;
  return {
    ...{ lesson: title, step: 0, steps: 1, phase: PHASES[state], title: "", see: "", task: "", why: "" },
    question: { id, text, answers, right: state === "answered" ? right : null },
    isSlide: true,
  };
}

/** Votes last until another slide opens. @returns a function that ends the voting */
export function startVoting(): () => void {
  let visit = { slide: "", id: "" };
  const publish = (slide: Slide | null): void => {
    const key = (slide && usePresentation.getState().shown?.id) ?? "";
    // An interruption hides the question, but must not discard its votes.
    if (slide && !slide.question && key === visit.slide && useBoard.getState().board?.isSlide) return;
    if (key !== visit.slide)
      visit = { slide: key, id: `slide-${crypto.getRandomValues(new Uint32Array(1))[0]}` };
    const board = slide && boardOf(slide, visit.id);
    const current = useBoard.getState();
    const isLesson = current.board !== null && !current.board.isSlide;
    if ((isLesson && !board) || JSON.stringify(board) === JSON.stringify(current.board)) return;
    publishLessonContent({ ...current, board, right: slide?.question?.right ?? null });
  };
  publish(useSlide.getState().slide);
  const unsubscribe = useSlide.subscribe(({ slide }) => publish(slide));
  return () => {
    unsubscribe();
    publish(null);
  };
}
