/** Messages for the description of the selected entity. */
import { about as english, type AboutMessages } from "./en/about";
import { activeTranslations } from "./text";

export const aboutMessages = (): AboutMessages => activeTranslations?.legend.about ?? english;
