import { search as english, type SearchMessages } from "./en/search";
import { activeTranslations } from "./text";

export const searchMessages = (): SearchMessages => activeTranslations?.search ?? english;
