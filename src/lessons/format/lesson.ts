/** What a lesson is once its file has been read. */
import type { InsidePlace } from "../../shared/components";
import type { ViewState } from "../../shared/views";
import type { ClusterConfig } from "../../worker/protocol/protocol";
import type { Knob } from "../../futures/experiment";
import type { Condition } from "./condition";
import type { Move } from "./move";

/** The newest form of lessons' files that is known here. */
export const FORMAT = 1;

export interface Answer {
  /** Markdown. */
  readonly text: string;
  readonly right: boolean;
  /** What it does to the cluster, where the question is what to break: then no answer is right. */
  readonly moves?: readonly Move[];
}

/** Asked before anything is done; the run waits for the answer. */
export interface Question {
  /** Markdown. */
  readonly text: string;
  readonly answers: readonly Answer[];
}

/** Is it asked what to break? All answers are then lived, each in a future of its own. */
export const isToBreak = ({ answers }: Question): boolean => answers.some(({ moves }) => moves !== undefined);

export interface Check {
  /** What the learner reads: Markdown. */
  readonly text: string;
  readonly condition: Condition;
}

/** What people try in an incident, and what does not end it. */
export interface WrongWay {
  /** Markdown, for the debrief. */
  readonly text: string;
  readonly moves: readonly Move[];
}

/** The step lets time pass. */
export interface Wait {
  readonly seconds: number;
  /** No longer than that, and only until all checks are met; else the step is not over before. */
  readonly isMost: boolean;
}

/** A number of a workload: the learner guesses, and then sees what each value of it does. */
export interface Asked {
  readonly knob: Knob;
  /** As `Deployment/default/web`. */
  readonly workload: string;
}

/** The row of machines that a step lights. `hands`: both. */
export const SHOWN = ["masters", "workers", "hands"] as const;
export type Shown = (typeof SHOWN)[number];

/** See, predict, do it, look what happens, understand. Texts are Markdown; "" for none. */
export interface Step {
  readonly title: string;
  /** What the stage shows when the step begins: a row of machines, the inside of a component, or another view. */
  readonly show: Shown | undefined;
  readonly inside: InsidePlace | undefined;
  readonly view: ViewState | "gap" | undefined;
  /** Done to the cluster when the step begins. */
  readonly setup: readonly Move[];
  /** Stands there from the beginning. */
  readonly see: string;
  readonly question: Question | undefined;
  /** Stands there once the question is answered: what is to be done. */
  readonly task: string;
  readonly checks: readonly Check[];
  /** What learners may do instead, and what they are told then. */
  readonly mistakes: readonly Check[];
  readonly wrongWays: readonly WrongWay[];
  readonly wait: Wait | undefined;
  readonly ask: Asked | undefined;
  readonly hint: string;
  /** How it can be done, for those who ask to be shown. */
  readonly moves: readonly Move[];
  /** Comes when all checks are met. */
  readonly why: string;
  /** What a teacher may say meanwhile: only the teacher's console shows it. */
  readonly say: string;
}

/** What a step has that says nothing. */
export const EMPTY_STEP: Step = {
  title: "",
  show: undefined,
  inside: undefined,
  view: undefined,
  setup: [],
  see: "",
  question: undefined,
  task: "",
  checks: [],
  mistakes: [],
  wrongWays: [],
  wait: undefined,
  ask: undefined,
  hint: "",
  moves: [],
  why: "",
  say: "",
};

/** A course that a lesson belongs to, and the part of it; "" for none. */
export interface Course {
  readonly name: string;
  readonly part: string;
}

export interface Lesson {
  /** An incident is one step: a complaint, checks and a debrief. */
  readonly kind?: "incident";
  readonly title: string;
  /** What it teaches, in the terms that people search for. */
  readonly subject?: string;
  readonly minutes: number;
  /** What people believe before it. */
  readonly cures: string;
  readonly courses: readonly Course[];
  readonly cluster: ClusterConfig;
  readonly steps: readonly Step[];
}
