/** Help's active tab and glossary query. Kept outside the dialog, which remounts on a language change. */
import { create } from "zustand";
import { openLayer } from "../store/navigation";

export type HelpTab = "tries" | "keys" | "words" | "simulated";

/** `tab` is null until the user picks one. */
export const useHelpStore = create<{ readonly tab: HelpTab | null; readonly word: string }>()(() => ({
  tab: null,
  word: "",
}));

export const resetHelpStore = (): void => useHelpStore.setState({ tab: null, word: "" });

export function openGlossaryTerm(word: string): void {
  useHelpStore.setState({ tab: "words", word });
  openLayer({ name: "help" });
}

export const setHelpTab = (tab: HelpTab): void => useHelpStore.setState({ tab });
export const setGlossaryQuery = (word: string): void => useHelpStore.setState({ word });
