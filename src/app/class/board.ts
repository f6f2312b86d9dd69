/** The current content of a lesson, ready for display beside the stage and on students' devices. */

export interface Board {
  readonly lesson: string;
  readonly step: number;
  readonly steps: number;
  readonly phase: "prepare" | "predict" | "work" | "why";
  /** Texts are Markdown with placeholders resolved; "" for none. */
  readonly title: string;
  readonly see: string;
  readonly question: BoardQuestion | null;
  /** The instructions; "" until the question is answered. */
  readonly task: string;
  /** The explanation; "" until that phase is reached. */
  readonly why: string;
  /** Undefined before the task starts, and for steps without goals. */
  readonly goals?: Goals;
  /** The question is that of a deck's slide, which has no task and no explanation. */
  readonly isSlide?: true;
  /** The lesson has `terms: plain` or `terms: basic`. */
  readonly hasPlainTerms?: true;
  /** The lesson has `terms: basic`. */
  readonly isBasic?: true;
}

/** The goals of a step. A device that works independently evaluates them on its own cluster. */
export interface Goals {
  /** Identifies this run of the step; changes each time the step starts. */
  readonly at: string;
  readonly checks: readonly {
    /** The goal's description, in Markdown. */
    readonly text: string;
    /** The goal's condition, in the syntax of lesson files. */
    readonly condition: string;
    /** The lesson has an error at this condition, which is then never met. */
    readonly isFaulty?: true;
  }[];
  /** Values of the placeholders in braces. */
  readonly names: Readonly<Record<string, string | number | boolean | undefined>>;
  /** True if the step only requires waiting. */
  readonly waits: boolean;
}

export interface BoardQuestion {
  /** The ID that students' answers refer to. It changes each time the question is asked. */
  readonly id: string;
  readonly text: string;
  readonly answers: readonly string[];
  /** Index of the correct answer; null until it is revealed. */
  readonly right: number | null;
  /** The question asks what to break: no answer is correct, and the stage shows the result of each. */
  readonly breaks?: true;
}
