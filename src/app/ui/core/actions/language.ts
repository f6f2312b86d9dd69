/** Selects the page's language: from the URL, else the stored choice, else the browser's, else English. */
import { create } from "zustand";
import { activateLanguage, text } from "../../../i18n/text";
import type { Language } from "../../../i18n/text";
import { currentAddress, isFigure, setAddress } from "../navigation/address";
import { loadPreference, savePreference } from "../settings/preferences";
import { attempt } from "./requests";
import { trackWork } from "../scheduling/pending-work";
import { pageLocation } from "../navigation/page-source";

/** Native language names. */
export const LANGUAGES: Readonly<Record<Language, string>> = { en: "English", de: "Deutsch" };

/** The language whose translations are loaded. The page re-renders when it changes. */
export const useLanguage = create<{ readonly language: Language }>()(() => ({ language: "en" }));

const isLanguage = (word: string | null): word is Language => word !== null && Object.hasOwn(LANGUAGES, word);

/** @returns false if another language was chosen while this one was loading */
async function show(language: Language): Promise<boolean> {
  if (!(await activateLanguage(language))) return false;
  document.documentElement.lang = language;
  useLanguage.setState({ language });
  return true;
}

/** Call before the first render. Falls back to English if the translations fail to load. */
export async function initLanguage(): Promise<void> {
  const fromUrl = new URLSearchParams(pageLocation().search).get("lang");
  // A figure is part of another page, whose author has chosen its language.
  const preferred = isFigure ? [] : navigator.languages.map((tag) => tag.replace(/-.*/, ""));
  const language = [fromUrl, loadPreference("language"), ...preferred].find(isLanguage);
  if (language !== undefined) await show(language).catch(() => false);
}

/** Switches the language and stores the choice. Does not affect the cluster. */
export function chooseLanguage(language: Language): void {
  const chosen = show(language).then((shown) => {
    if (!shown) return;
    const address = currentAddress();
    address.searchParams.delete("lang");
    setAddress(address);
    savePreference("language", language);
  });
  attempt(text.help.language, trackWork(chosen));
}
