/** Puts a slide's question to a connected class, in the form of a lesson's question. */
import { publishLessonContent, useBoard, type BoardState } from "../../core/session/board";
import { slidePresented, useClassRun } from "../../core/session/class-run";
import { useSlide, type Slide } from "../../core/session/slide";
import { usePresentation } from "./presentation-store";

const PHASES = { asked: "predict", playing: "work", answered: "why" } as const;

function boardOf({ title, question }: Slide, id: string): BoardState["board"] {
  if (!question) return null;
  const { text, answers, state, right } = question;
  return {
    lesson: title,
    step: 0,
    steps: 1,
    phase: PHASES[state],
    title: "",
    see: "",
    task: "",
    why: "",
    question: { id, text, answers, right: state === "answered" ? right : null },
    isSlide: true,
  };
}

/**
 * A question has the ids of its class and its slide, so devices report their votes again after a jump or a reload.
 * @returns a function that ends the voting
 */
export function startVoting(): () => void {
  const publish = (slide: Slide | null): void => {
    const id = `slide-${useClassRun.getState().id}-${usePresentation.getState().shown?.id}`;
    const board = slide && boardOf(slide, id);
    const current = useBoard.getState();
    // An interruption hides the question, but must not discard its votes.
    if (slide && !board && current.board?.question?.id === id) return;
    const isLesson = current.board !== null && !current.board.isSlide;
    if ((isLesson && !board) || JSON.stringify(board) === JSON.stringify(current.board)) return;
    publishLessonContent({ ...current, board, right: slide?.question?.right ?? null });
  };
  let presented: string | undefined;
  const present = (): void => {
    const [{ slide }, { deck }] = [useSlide.getState(), usePresentation.getState()];
    if (slide) slidePresented(deck.id, slide.index, deck.id !== presented);
    if (slide) presented = deck.id;
    publish(slide);
  };
  present();
  const stops = [
    useSlide.subscribe(({ slide }, before) => slide !== before.slide && present()),
    useClassRun.subscribe(({ id }, before) => id !== before.id && publish(useSlide.getState().slide)),
  ];
  return () => {
    for (const stop of stops) stop();
    publish(null);
  };
}
