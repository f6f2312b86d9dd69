/** Help's active tab and glossary query. Kept outside the dialog, which remounts on a language change. */
import { create } from "zustand";
import { useUi } from "../store/ui-store";

export type HelpTab = "tries" | "keys" | "words" | "simulated";

/** `tab` is null until the user picks one. */
export const useSought = create<{ readonly tab: HelpTab | null; readonly word: string }>()(() => ({
  tab: null,
  word: "",
}));

export const forgetSought = (): void => useSought.setState({ tab: null, word: "" });

export function openWord(word: string): void {
  useSought.setState({ tab: "words", word });
  useUi.setState({ help: true });
}
