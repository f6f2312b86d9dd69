import { loops as english, type LoopsMessages } from "./en/loops";
import { activeTranslations } from "./text";

export const loopsMessages = (): LoopsMessages => activeTranslations?.loops ?? english;
