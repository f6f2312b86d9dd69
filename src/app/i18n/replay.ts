import { replay as english, type ReplayMessages } from "./en/replay";
import { activeTranslations } from "./text";

export const replayMessages = (): ReplayMessages => activeTranslations?.replay ?? english;
