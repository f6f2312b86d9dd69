/** Messages for the workstation's browser. */
import { browser as english, type BrowserMessages } from "./en/browser";
import { activeTranslations } from "./text";

export const browserMessages = (): BrowserMessages => activeTranslations?.browser ?? english;
