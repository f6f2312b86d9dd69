import { slideFiles as english, type SlideFileMessages } from "./en/slide-files";
import { activeTranslations } from "./text";

export const slideFileMessages = (): SlideFileMessages => activeTranslations?.slideFiles ?? english;
