/** State of the lesson player. */
import { create } from "zustand";
import type { Step } from "../../lessons/format/lesson";
import type { Names, Verdict } from "../../lessons/judge/check-evaluator";
import type { LearnerMistake } from "../../lessons/judge/mistakes";
import type { Pace } from "../../worker/protocol/protocol";
import type { MoveFailure } from "./moves";
import { ALL_LESSONS, type LessonFileError, type CatalogLesson } from "./catalog";

/** The phases of a step: question, task, explanation. */
export type Phase = "predict" | "work" | "why";

export interface PlayerState {
  /** The selected course, or `ALL_LESSONS`. */
  readonly course: string;
  readonly playing: CatalogLesson | null;
  /** A user-supplied lesson file that has errors. */
  readonly faulty: { readonly name: string; readonly faults: readonly LessonFileError[] } | null;
  readonly step: number;
  readonly phase: Phase;
  /** The cluster has been set up for the step. Until then the learner can read and answer the question. */
  readonly ready: boolean;
  /** Question id, unique for each time that the question is asked. */
  readonly asked: string;
  /** Index of the chosen answer. */
  readonly answer: number | null;
  readonly names: Names;
  readonly verdicts: readonly Verdict[];
  /** A common mistake that the learner made, for which there is a hint. */
  readonly slip: LearnerMistake | null;
  /** Whether the learner has acted in this step. */
  readonly acted: boolean;
  readonly hint: boolean;
  /** "Show me" is running the solution. */
  readonly showing: boolean;
  /** The branch that holds the learner's attempt from before "Show me", if any. */
  readonly aside: number | null;
  /** Failures of the lesson's scripted moves. */
  readonly mishaps: readonly MoveFailure[];
  /** The active fast-forward. `before` is the pace to restore afterwards. */
  readonly hurry: { readonly from: number; readonly until: number; readonly before: Pace } | null;
  /** The cluster was rewound to before the step, or replaced. */
  readonly astray: boolean;
}

export const INITIAL_STEP_STATE = {
  step: 0,
  phase: "predict",
  ready: false,
  asked: "",
  answer: null,
  names: {},
  verdicts: [],
  slip: null,
  acted: false,
  hint: false,
  showing: false,
  aside: null,
  mishaps: [],
  hurry: null,
  astray: false,
} as const;

export const usePlayer = create<PlayerState>()(() => ({
  course: ALL_LESSONS,
  playing: null,
  faulty: null,
  ...INITIAL_STEP_STATE,
}));

export const currentStepOf = ({ playing, step }: PlayerState): Step | undefined =>
  playing?.lesson.steps[step];
