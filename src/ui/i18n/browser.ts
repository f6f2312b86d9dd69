/** Messages for the workstation's browser. */
import { browser as english, type BrowserWords } from "./en/browser";
import { foreign } from "./text";

export const browserWords = (): BrowserWords => foreign?.browser ?? english;
