/** Prompts the user for one value. `QuestionField` renders this store. */
import { create } from "zustand";

/** A suggested value, with a note on its effect. */
export interface Choice {
  readonly value: string;
  readonly note: string;
}

interface Asked {
  readonly title: string;
  readonly value: string;
  readonly type: "text" | "number";
  readonly choices?: readonly Choice[];
}

export interface Question extends Asked {
  readonly answer: (value: string | null) => void;
}

export const useQuestion = create<{ readonly question: Question | null }>()(() => ({ question: null }));

/** Resolves to the typed or chosen value, or null if cancelled. */
export function prompt(asked: Asked): Promise<string | null> {
  useQuestion.getState().question?.answer(null);
  return new Promise((resolve) => {
    const answer = (typed: string | null): void => {
      useQuestion.setState({ question: null });
      resolve(typed);
    };
    useQuestion.setState({ question: { ...asked, answer } });
  });
}
