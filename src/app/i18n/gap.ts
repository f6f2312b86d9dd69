import { gap as english, type GapMessages } from "./en/gap";
import { activeTranslations } from "./text";

export const gapMessages = (): GapMessages => activeTranslations?.gap ?? english;
