/** Help's active tab and glossary query. Kept outside the dialog, which remounts on a language change. */
import { create } from "zustand";
import { openLayer } from "../../core/navigation/navigation";

export type HelpTab = "keys" | "words" | "simulated";

export const useHelpStore = create<{ readonly tab: HelpTab; readonly word: string }>()(() => ({
  tab: "keys",
  word: "",
}));

export const resetHelpStore = (): void => useHelpStore.setState({ tab: "keys", word: "" });

export function openGlossaryTerm(word: string): void {
  useHelpStore.setState({ tab: "words", word });
  openLayer({ name: "help" });
}

export const setHelpTab = (tab: HelpTab): void => useHelpStore.setState({ tab });
export const setGlossaryQuery = (word: string): void => useHelpStore.setState({ word });
