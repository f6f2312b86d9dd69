import { sequence as english, type SequenceMessages } from "./en/sequence";
import { activeTranslations } from "./text";

export const sequenceMessages = (): SequenceMessages => activeTranslations?.sequence ?? english;
