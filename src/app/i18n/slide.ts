import { slide as english, type SlideMessages } from "./en/slide";
import { activeTranslations } from "./text";

export const slideMessages = (): SlideMessages => activeTranslations?.slide ?? english;
