import type { Language } from "./text";

/** The article's address, relative to the page. Defaults to the page's language. */
export const articleAddress = (
  language: Language = document.documentElement.lang === "de" ? "de" : "en",
): string => (language === "en" ? "article.html" : `article.${language}.html`);
