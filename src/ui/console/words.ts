import { desk as english, type DeskWords } from "../i18n/en/console";
import { foreign } from "../i18n/text";

/** Console messages in the current language. */
export const words = (): DeskWords => foreign?.desk ?? english;
