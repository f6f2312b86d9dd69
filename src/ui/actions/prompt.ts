/** Prompts the user for one value. `PromptField` renders this store. */
import { create } from "zustand";

/** A suggested value, with a note on its effect. */
export interface Choice {
  readonly value: string;
  readonly note: string;
}

interface PromptOptions {
  readonly title: string;
  readonly value: string;
  readonly type: "text" | "number";
  readonly choices?: readonly Choice[];
}

export interface ActivePrompt extends PromptOptions {
  readonly answer: (value: string | null) => void;
}

export const usePrompt = create<{ readonly question: ActivePrompt | null }>()(() => ({ question: null }));

/** Resolves to the typed or chosen value, or null if cancelled. */
export function prompt(options: PromptOptions): Promise<string | null> {
  usePrompt.getState().question?.answer(null);
  return new Promise((resolve) => {
    const answer = (typed: string | null): void => {
      usePrompt.setState({ question: null });
      resolve(typed);
    };
    usePrompt.setState({ question: { ...options, answer } });
  });
}
